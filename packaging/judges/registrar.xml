<?xml version="1.0"?>
<!-- An exchange that lets the extension 8009 register with its password, and no other. -->
<scenario name="registrar">
  <recv request="REGISTER"/>
  <send><![CDATA[
    SIP/2.0 401 Unauthorized
    [last_Via:]
    [last_From:]
    [last_To:];tag=1
    [last_Call-ID:]
    [last_CSeq:]
    WWW-Authenticate: Digest realm="exchange", nonce="4f2a", algorithm=MD5
    Content-Length: 0
  ]]></send>
  <recv request="REGISTER">
    <action><verifyauth assign_to="right" username="8009" password="secret"/></action>
  </recv>
  <nop test="right" next="right"/>
  <recv request="NEVER" timeout="1"/>
  <label id="right"/>
  <send><![CDATA[
    SIP/2.0 200 OK
    [last_Via:]
    [last_From:]
    [last_To:];tag=1
    [last_Call-ID:]
    [last_CSeq:]
    Expires: 60
    Content-Length: 0
  ]]></send>
</scenario>

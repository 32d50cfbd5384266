<?xml version="1.0"?>
<!-- An exchange that wants 600 seconds and the password of "box", then sees a refresh and the removal.
     SIPp tells calls apart by Call-ID, so it passes only if all requests share one. -->
<scenario name="registrar">
  <recv request="REGISTER">
    <action>
      <ereg regexp="^ *300$" search_in="hdr" header="Expires:" check_it="true" assign_to="asked"/>
    </action>
  </recv>
  <send><![CDATA[
    SIP/2.0 423 Interval Too Brief
    [last_Via:]
    [last_From:]
    [last_To:];tag=1
    [last_Call-ID:]
    [last_CSeq:]
    Min-Expires: 600
    Content-Length: 0
  ]]></send>
  <recv request="REGISTER">
    <action>
      <ereg regexp="^ *600$" search_in="hdr" header="Expires:" check_it="true" assign_to="asked"/>
    </action>
  </recv>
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
    <action>
      <ereg regexp="^ *600$" search_in="hdr" header="Expires:" check_it="true" assign_to="asked"/>
      <verifyauth assign_to="right" username="box" password="secret"/>
    </action>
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
    [last_Contact:];expires=2
    Content-Length: 0
  ]]></send>
  <recv request="REGISTER">
    <action>
      <ereg regexp="^ *600$" search_in="hdr" header="Expires:" check_it="true" assign_to="asked"/>
    </action>
  </recv>
  <send><![CDATA[
    SIP/2.0 200 OK
    [last_Via:]
    [last_From:]
    [last_To:];tag=1
    [last_Call-ID:]
    [last_CSeq:]
    Expires: 600
    Content-Length: 0
  ]]></send>
  <nop><action><log message="refreshed"/></action></nop>
  <recv request="REGISTER">
    <action>
      <ereg regexp="^ *0$" search_in="hdr" header="Expires:" check_it="true" assign_to="asked"/>
    </action>
  </recv>
  <send><![CDATA[
    SIP/2.0 200 OK
    [last_Via:]
    [last_From:]
    [last_To:];tag=1
    [last_Call-ID:]
    [last_CSeq:]
    Content-Length: 0
  ]]></send>
</scenario>

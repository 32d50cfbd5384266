<?xml version="1.0"?>
<!-- A call rings at the box, and is lifted at another telephone. -->
<scenario name="call">
  <send retrans="500"><![CDATA[
    INVITE sip:8009@[remote_ip]:[remote_port] SIP/2.0
    Via: SIP/2.0/UDP [local_ip]:[local_port];branch=z9hG4bK[pid]
    From: <sip:+8613905850123@[local_ip]>;tag=[pid]
    To: <sip:8009@[remote_ip]>
    Call-ID: [call_id]
    CSeq: 1 INVITE
    Contact: <sip:exchange@[local_ip]:[local_port]>
    Max-Forwards: 70
    Content-Length: 0
  ]]></send>
  <recv response="100" optional="true"/>
  <recv response="180"/>
  <send><![CDATA[
    CANCEL sip:8009@[remote_ip]:[remote_port] SIP/2.0
    Via: SIP/2.0/UDP [local_ip]:[local_port];branch=z9hG4bK[pid]
    From: <sip:+8613905850123@[local_ip]>;tag=[pid]
    To: <sip:8009@[remote_ip]>
    Call-ID: [call_id]
    CSeq: 1 CANCEL
    Max-Forwards: 70
    Content-Length: 0
  ]]></send>
  <recv response="200"/>
  <recv response="487"/>
</scenario>

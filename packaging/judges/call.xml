<?xml version="1.0"?>
<!-- A call from a trunk, which asserts the caller. The box must answer busy at once. -->
<scenario name="call">
  <send retrans="500"><![CDATA[
    INVITE sip:8009@[remote_ip]:[remote_port] SIP/2.0
    Via: SIP/2.0/UDP [local_ip]:[local_port];branch=z9hG4bK[pid]
    From: <sip:trunk01@[local_ip]>;tag=[pid]
    P-Asserted-Identity: <tel:+8613905850123>
    To: <sip:8009@[remote_ip]>
    Call-ID: [call_id]
    CSeq: 1 INVITE
    Contact: <sip:exchange@[local_ip]:[local_port]>
    Max-Forwards: 70
    Content-Length: 0
  ]]></send>
  <recv response="100" optional="true"/>
  <recv response="486" timeout="10000"/>
  <send><![CDATA[
    ACK sip:8009@[remote_ip]:[remote_port] SIP/2.0
    Via: SIP/2.0/UDP [local_ip]:[local_port];branch=z9hG4bK[pid]
    From: <sip:trunk01@[local_ip]>;tag=[pid]
    [last_To:]
    Call-ID: [call_id]
    CSeq: 1 ACK
    Max-Forwards: 70
    Content-Length: 0
  ]]></send>
</scenario>

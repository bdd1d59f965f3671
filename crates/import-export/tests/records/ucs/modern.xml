<?xml version="1.0" encoding="UTF-8"?>
<chatTranscript startAt="2022-03-04T09:00:00Z" sessionId="0007KaMODERN0001" idleTimeExpire="0">
  <newParty userId="C1" timeShift="0" visibility="ALL" eventId="1">
    <userInfo personId="" userNick="Jürgen" userType="CLIENT" protocolType="FLEX" timeZoneOffset="300" clientVersion="106"/>
    <userData>
      <item key="PhoneNumber" type="string">+49 30 23125007</item>
      <item key="LastName" type="string">Groß</item>
      <item key="push_DeviceToken" type="string">canary-credential</item>
      <item key="customer" type="kvlist"><item key="tier" type="string">gold</item></item>
      <item key="order" type="kvlist"><item key="id" type="integer">77</item></item>
    </userData>
  </newParty>
  <newParty userId="B1" timeShift="1" visibility="ALL" eventId="2">
    <userInfo personId="" userNick="Helper" userType="AGENT" protocolType="BASIC" timeZoneOffset="0"/>
    <eventAttributes>
      <item key="GCTI_SYSTEM" type="kvlist">
        <item key="party-info" type="kvlist"><item key="style" type="string">BOT</item></item>
      </item>
    </eventAttributes>
  </newParty>
  <notice userId="C1" timeShift="2" visibility="ALL" eventId="3">
    <noticeText noticeType="USER_TYPING_STARTED">Die Rech</noticeText>
  </notice>
  <partyLeft userId="B1" timeShift="8" visibility="ALL" eventId="10" askerId="B1"><reason code="3">gone</reason></partyLeft>
  <message userId="C1" timeShift="8" visibility="ALL" eventId="9"><msgText>Die Rechnung ist zu hoch.
Bitte prüfen.</msgText></message>
  <newParty userId="A1" timeShift="20" visibility="ALL" eventId="11">
    <userInfo personId="2002" userNick="Ida" userType="AGENT" protocolType="BASIC" timeZoneOffset="60"/>
  </newParty>
  <newParty userId="S1" timeShift="21" visibility="VIP" eventId="12">
    <userInfo personId="9009" userNick="Sol" userType="SUPERVISOR" protocolType="BASIC"/>
  </newParty>
  <message userId="S1" timeShift="22" visibility="INT" eventId="13"><msgText>Offer a credit.</msgText></message>
  <message userId="S1" timeShift="23" visibility="INT" eventId="14" receiverId="A1"><msgText>Ten at most.</msgText></message>
  <message userId="S1" timeShift="24" visibility="FUTURE" eventId="15"><msgText>For the review.</msgText></message>
  <notice userId="C1" timeShift="30" visibility="ALL" eventId="16">
    <noticeText noticeType="SYS_COMMAND">file-uploaded</noticeText>
    <userData><item key="file-name">bill.pdf</item><item key="file-size">2048</item></userData>
  </notice>
  <notice userId="A1" timeShift="31" visibility="ALL" eventId="17"><noticeText noticeType="USER_PUSHED_URL">https://example.com/credit</noticeText></notice>
  <notice userId="A1" timeShift="29" visibility="ALL" eventId="18"><noticeText noticeType="IDLE_CONTROL_SET">off</noticeText></notice>
  <partyLeft userId="C1" timeShift="90" visibility="ALL" eventId="40" askerId="C1"><reason code="7">idle</reason></partyLeft>
</chatTranscript>

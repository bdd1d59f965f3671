import{Cr as e,Dr as t,En as n,Et as r,Hr as i,Jn as a,St as o,Tt as s,Ur as c,Ut as l,Xn as u,Yn as d,Zn as f,ci as p,dt as m,er as h,ft as g,ii as _,mt as v,pt as y,qr as b,ri as ee,rr as x,si as te,sr as ne,tr as re,vr as ie,vt as ae,yt as S}from"./shared.js";import{t as C}from"./defineProperty.js";var w=(e=>(e[e.Border=-1]=`Border`,e[e.Data=0]=`Data`,e[e.Function=1]=`Function`,e[e.Position=2]=`Position`,e[e.Timing=3]=`Timing`,e[e.Alignment=4]=`Alignment`,e))(w||{})
,oe=[0,1]
,T=[1,0]
,E=[2,3]
,D=[3,2]
,se={L:oe,M:T,Q:E,H:D}
,ce=/^\d*$/
,le=/^[A-Z0-9 $%*+./:-]*$/
,O=`0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ $%*+-./:`
,k=1
,A=40
,ue=3
,de=3
,j=40
,et=10
,M=[[-1,7,10,15,20,26,18,20,24,30,18,20,24,26,30,22,24,28,30,28,28,28,28,30,30,26,28,30,30,30,30,30,30,30,30,30,30,30,30,30,30],[-1,10,16,26,18,24,16,18,22,22,26,30,22,22,24,24,28,28,26,26,26,26,28,28,28,28,28,28,28,28,28,28,28,28,28,28,28,28,28,28,28],[-1,13,22,18,26,18,24,18,22,20,24,28,26,24,20,30,24,28,28,26,30,28,30,30,30,30,28,30,30,30,30,30,30,30,30,30,30,30,30,30,30],[-1,17,28,22,16,22,28,26,26,24,28,24,28,22,24,24,30,28,28,26,28,30,24,30,30,30,30,30,30,30,30,30,30,30,30,30,30,30,30,30,30]]
,N=[[-1,1,1,1,1,1,2,2,2,2,4,4,4,4,4,6,6,6,6,7,8,8,9,9,10,12,12,12,13,14,15,16,17,18,19,19,20,21,22,24,25],[-1,1,1,1,2,2,4,4,4,5,5,5,8,9,9,10,10,11,13,14,16,17,17,18,20,21,23,25,26,28,29,31,33,35,37,38,40,43,45,47,49],[-1,1,1,2,2,4,4,6,6,8,8,8,10,12,16,12,17,16,18,21,20,23,23,25,27,29,34,34,35,38,40,43,45,48,51,53,56,59,62,65,68],[-1,1,1,2,4,4,4,5,6,8,8,11,11,16,16,18,16,19,21,25,25,25,34,30,32,35,37,40,42,45,48,51,54,57,60,63,66,70,74,77,81]]
,tt=class{constructor(e,t,n,r){if(C(this,`size`,void 0),C(this,`mask`,void 0),C(this,`modules`,[]),C(this,`types`,[]),this.version=e,this.ecc=t,e<k||e>A)throw RangeError(`Version value out of range`);if(r<-1||r>7)throw RangeError(`Mask value out of range`);this.size=e*4+17;
let i=Array.from({length:this.size}).fill(!1)
;for(let e=0
;e<this.size;e++)this.modules.push(i.slice()),this.types.push(i.map(()=>0));
this.drawFunctionPatterns();
let a=this.addEccAndInterleave(n)
;if(this.drawCodewords(a),r===-1){let e=1e9
;for(let t=0
;t<8;t++){this.applyMask(t),this.drawFormatBits(t);
let n=this.getPenaltyScore()
;n<e&&(r=t,e=n),this.applyMask(t)
}}this.mask=r,this.applyMask(r),this.drawFormatBits(r)
}
getModule(e,t){return e>=0&&e<this.size&&t>=0&&t<this.size&&this.modules[t][e]}
drawFunctionPatterns(){for(let e=0
;e<this.size;e++)this.setFunctionModule(6,e,e%2==0,w.Timing),this.setFunctionModule(e,6,e%2==0,w.Timing);
this.drawFinderPattern(3,3),this.drawFinderPattern(this.size-4,3),this.drawFinderPattern(3,this.size-4);
let e=this.getAlignmentPatternPositions()
,t=e.length
;for(let n=0
;n<t;n++)for(let r=0
;r<t;r++)n===0&&r===0||n===0&&r===t-1||n===t-1&&r===0||this.drawAlignmentPattern(e[n],e[r]);
this.drawFormatBits(0),this.drawVersion()
}
drawFormatBits(e){let t=this.ecc[1]<<3|e
,n=t
;for(let e=0
;e<10;e++)n=n<<1^(n>>>9)*1335;
let r=(t<<10|n)^21522
;for(let e=0
;e<=5;e++)this.setFunctionModule(8,e,F(r,e));
this.setFunctionModule(8,7,F(r,6)),this.setFunctionModule(8,8,F(r,7)),this.setFunctionModule(7,8,F(r,8));
for(let e=9
;e<15;e++)this.setFunctionModule(14-e,8,F(r,e));
for(let e=0
;e<8;e++)this.setFunctionModule(this.size-1-e,8,F(r,e));
for(let e=8
;e<15;e++)this.setFunctionModule(8,this.size-15+e,F(r,e));
this.setFunctionModule(8,this.size-8,!0)
}
drawVersion(){if(this.version<7)return;let e=this.version
;for(let t=0
;t<12;t++)e=e<<1^(e>>>11)*7973;
let t=this.version<<12|e
;for(let e=0
;e<18;e++){let n=F(t,e)
,r=this.size-11+e%3
,i=Math.floor(e/3)
;this.setFunctionModule(r,i,n),this.setFunctionModule(i,r,n)
}}
drawFinderPattern(e,t){for(let n=-4
;n<=4;n++)for(let r=-4
;r<=4;r++){let i=Math.max(Math.abs(r),Math.abs(n))
,a=e+r
,o=t+n
;a>=0&&a<this.size&&o>=0&&o<this.size&&this.setFunctionModule(a,o,i!==2&&i!==4,w.Position)
}}
drawAlignmentPattern(e,t){for(let n=-2
;n<=2;n++)for(let r=-2
;r<=2;r++)this.setFunctionModule(e+r,t+n,Math.max(Math.abs(r),Math.abs(n))!==1,w.Alignment)
}
setFunctionModule(e,t,n,r=w.Function){this.modules[t][e]=n,this.types[t][e]=r
}
addEccAndInterleave(e){let t=this.version
,n=this.ecc
;if(e.length!==H(t,n))throw RangeError(`Invalid argument`);let r=N[n[0]][t]
,i=M[n[0]][t]
,a=Math.floor(V(t)/8)
,o=r-a%r
,s=Math.floor(a/r)
,c=[]
,l=lt(i)
;for(let t=0
,n=0
;t<r;t++){let r=e.slice(n,n+s-i+(t<o?0:1))
;n+=r.length;
let a=ut(r,l)
;t<o&&r.push(0),c.push(r.concat(a))
}let u=[]
;for(let e=0
;e<c[0].length;e++)c.forEach((t,n)=>{(e!==s-i||n>=o)&&u.push(t[e])
});
return u}
drawCodewords(e){if(e.length!==Math.floor(V(this.version)/8))throw RangeError(`Invalid argument`);let t=0
;for(let n=this.size-1
;n>=1;n-=2){n===6&&(n=5);
for(let r=0
;r<this.size;r++)for(let i=0
;i<2;i++){let a=n-i
,o=n+1&2?r:this.size-1-r
;!this.types[o][a]&&t<e.length*8&&(this.modules[o][a]=F(e[t>>>3],7-(t&7)),t++)
}}}
applyMask(e){if(e<0||e>7)throw RangeError(`Mask value out of range`);for(let t=0
;t<this.size;t++)for(let n=0
;n<this.size;n++){let r
;switch(e){case 0:r=(n+t)%2==0;
break;case 1:r=t%2==0;
break;case 2:r=n%3==0;
break;case 3:r=(n+t)%3==0;
break;case 4:r=(Math.floor(n/3)+Math.floor(t/2))%2==0;
break;case 5:r=n*t%2+n*t%3==0;
break;case 6:r=(n*t%2+n*t%3)%2==0;
break;case 7:r=((n+t)%2+n*t%3)%2==0;
break;default:throw Error(`Unreachable`)}!this.types[t][n]&&r&&(this.modules[t][n]=!this.modules[t][n])
}}
getPenaltyScore(){let e=0
;for(let t=0
;t<this.size;t++){let n=!1
,r=0
,i=[0,0,0,0,0,0,0]
;for(let a=0
;a<this.size;a++)this.modules[t][a]===n?++r===5?e+=ue:r>5&&e++:(this.finderPenaltyAddHistory(r,i),n||(e+=this.finderPenaltyCountPatterns(i)*j),n=this.modules[t][a],r=1);
e+=this.finderPenaltyTerminateAndCount(n,r,i)*j
}for(let t=0
;t<this.size;t++){let n=!1
,r=0
,i=[0,0,0,0,0,0,0]
;for(let a=0
;a<this.size;a++)this.modules[a][t]===n?++r===5?e+=ue:r>5&&e++:(this.finderPenaltyAddHistory(r,i),n||(e+=this.finderPenaltyCountPatterns(i)*j),n=this.modules[a][t],r=1);
e+=this.finderPenaltyTerminateAndCount(n,r,i)*j
}for(let t=0
;t<this.size-1;t++)for(let n=0
;n<this.size-1;n++){let r=this.modules[t][n]
;r===this.modules[t][n+1]&&r===this.modules[t+1][n]&&r===this.modules[t+1][n+1]&&(e+=de)
}let t=0
;for(let e
 of this.modules)t=e.reduce((e,t)=>e+ +!!t,t);
let n=this.size*this.size
,r=Math.ceil(Math.abs(t*20-n*10)/n)-1
;return e+=r*et}
getAlignmentPatternPositions(){if(this.version===1)return[];{let e=Math.floor(this.version/7)+2
,t=this.version===32?26:Math.ceil((this.version*4+4)/(e*2-2))*2
,n=[6]
;for(let r=this.size-7
;n.length<e;r-=t)n.splice(1,0,r);
return n}}
finderPenaltyCountPatterns(e){let t=e[1]
,n=t>0&&e[2]===t&&e[3]===t*3&&e[4]===t&&e[5]===t
;return(n&&e[0]>=t*4&&e[6]>=t?1:0)+(n&&e[6]>=t*4&&e[0]>=t?1:0)}
finderPenaltyTerminateAndCount(e,t,n){return e&&(this.finderPenaltyAddHistory(t,n),t=0),t+=this.size,this.finderPenaltyAddHistory(t,n),this.finderPenaltyCountPatterns(n)}
finderPenaltyAddHistory(e,t){t[0]===0&&(e+=this.size),t.pop(),t.unshift(e)
}
}
;function P(e,t,n){if(t<0||t>31||e>>>t)throw RangeError(`Value out of range`);for(let r=t-1
;r>=0;r--)n.push(e>>>r&1)
}
function F(e,t){return!!(e>>>t&1)}
var I=class{constructor(e,t,n){if(this.mode=e,this.numChars=t,this.bitData=n,t<0)throw RangeError(`Invalid argument`);this.bitData=n.slice()
}
getData(){return this.bitData.slice()}
}
,nt=[1,10,12,14]
,rt=[2,9,11,13]
,it=[4,8,16,16]
;function L(e,t){return e[Math.floor((t+7)/17)+1]}
function R(e){let t=[]
;for(let n
 of e)P(n,8,t);
return new I(it,e.length,t)}
function at(e){if(!z(e))throw RangeError(`String contains non-numeric characters`);let t=[]
;for(let n=0
;n<e.length;){let r=Math.min(e.length-n,3)
;P(Number.parseInt(e.substring(n,n+r),10),r*3+1,t),n+=r
}return new I(nt,e.length,t)}
function ot(e){if(!B(e))throw RangeError(`String contains unencodable characters in alphanumeric mode`);let t=[]
,n=0
;for(;n+2<=e.length;n+=2){let r=O.indexOf(e.charAt(n))*45
;r+=O.indexOf(e.charAt(n+1)),P(r,11,t)
}return n<e.length&&P(O.indexOf(e.charAt(n)),6,t),new I(rt,e.length,t)}
function z(e){return ce.test(e)}
function B(e){return le.test(e)}
function st(e,t){let n=0
;for(let r
 of e){let e=L(r.mode,t)
;if(r.numChars>=1<<e)return 1/0;n+=4+e+r.bitData.length
}return n}
function ct(e){e=encodeURI(e);
let t=[]
;for(let n=0
;n<e.length;n++)e.charAt(n)===`%`?(t.push(Number.parseInt(e.substring(n+1,n+3),16)),n+=2):t.push(e.charCodeAt(n));
return t}
function V(e){if(e<k||e>A)throw RangeError(`Version number out of range`);let t=(16*e+128)*e+64
;if(e>=2){let n=Math.floor(e/7)+2
;t-=(25*n-10)*n-55,e>=7&&(t-=36)
}return t}
function H(e,t){return Math.floor(V(e)/8)-M[t[0]][e]*N[t[0]][e]}
function lt(e){if(e<1||e>255)throw RangeError(`Degree out of range`);let t=[]
;for(let n=0
;n<e-1;n++)t.push(0);
t.push(1);
let n=1
;for(let r=0
;r<e;r++){for(let e=0
;e<t.length;e++)t[e]=U(t[e],n),e+1<t.length&&(t[e]^=t[e+1]);
n=U(n,2)
}return t}
function ut(e,t){let n=t.map(e=>0)
;for(let r
 of e){let e=r^n.shift()
;n.push(0),t.forEach((t,r)=>n[r]^=U(t,e))
}return n}
function U(e,t){if(e>>>8||t>>>8)throw RangeError(`Byte out of range`);let n=0
;for(let r=7
;r>=0;r--)n=n<<1^(n>>>7)*285,n^=(t>>>r&1)*e;
return n}
function dt(e,t,n=1,r=40,i=-1,a=!0){if(!(k<=n&&n<=r&&r<=A)||i<-1||i>7)throw RangeError(`Invalid value`);let o
,s
;for(o=n;;o++){let n=H(o,t)*8
,i=st(e,o)
;if(i<=n){s=i;
break}if(o>=r)throw RangeError(`Data too long`)}for(let e
 of[T,E,D])a&&s<=H(o,e)*8&&(t=e);
let c=[]
;for(let t
 of e){P(t.mode[0],4,c),P(t.numChars,L(t.mode,o),c);
for(let e
 of t.getData())c.push(e)
}let l=H(o,t)*8
;P(0,Math.min(4,l-c.length),c),P(0,(8-c.length%8)%8,c);
for(let e=236
;c.length<l;e^=253)P(e,8,c);
let u=Array.from({length:Math.ceil(c.length/8)},()=>0)
;return c.forEach((e,t)=>u[t>>>3]|=e<<7-(t&7)),new tt(o,t,u,i)}
function en(e,t){let{ecc:n=`L`,boostEcc:r=!1,minVersion:i=1,maxVersion:a=40,maskPattern:o=-1,border:s=1}=t||{}
,c=typeof e==`string`?e===``?[]:z(e)?[at(e)]:B(e)?[ot(e)]:[R(ct(e))]:Array.isArray(e)?[R(e)]:void 0
;if(!c)throw Error(`uqr only supports encoding string and binary data, but got: ${typeof e}`);let l=dt(c,se[n],i,a,o,r)
,u=tn({version:l.version,maskPattern:l.mask,size:l.size,data:l.modules,types:l.types},s)
;return t?.invert&&(u.data=u.data.map(e=>e.map(e=>!e))),t?.onEncoded?.(u),u}
function tn(e,t=1){if(!t)return e;let{size:n}=e
,r=n+t*2
;e.size=r,e.data.forEach(e=>{for(let n=0
;n<t;n++)e.unshift(!1),e.push(!1)
});
for(let n=0
;n<t;n++)e.data.unshift(Array.from({length:r},e=>!1)),e.data.push(Array.from({length:r},e=>!1));
let i=w.Border
;e.types.forEach(e=>{for(let n=0
;n<t;n++)e.unshift(i),e.push(i)
});
for(let n=0
;n<t;n++)e.types.unshift(Array.from({length:r},e=>i)),e.types.push(Array.from({length:r},e=>i));
return e}
var nn={back:`Back to sign-in`,continue:`Continue`,wait:{one:`Too many attempts. Try again in a minute.`,other:`Too many attempts. Try again in {count} minutes.`},"forgot.title":`Reset your password`,"forgot.explain":`We will email you a link to choose a new password.`,"forgot.send":`Send link`,"forgot.sentTitle":`Check your email`,"forgot.sent":`If this account exists and has an email address, a link is on its way. It works for one hour. If nothing arrives, ask an admin.`,"forgot.askAdmin":`Ask an admin to reset your password. This installation does not send reset emails.`,"link.checking":`Checking your link…`,"link.invalidTitle":`This link no longer works`,"link.invalid":`The link has expired or was already used. Sign in with your password, or ask for a new link.`,"link.welcome":`Welcome, {name}`,"link.choose":`Choose a password for {name}.`,"link.replaces":`This browser is signed in as {name}. All its tabs will switch to the other account.`,"code.label":`Code`,"code.enter":`Enter the code from your authenticator app, or a recovery code.`,"code.lost":`Lost both? An admin can reset two-step verification for you.`,"code.verify":`Verify`,"code.noKey":`The server cannot check codes from apps at the moment. Use a recovery code, or ask an admin.`,"code.wrong":`The code is incorrect or was already used. Try the next one.`,"factor.title":`Two-step verification`,"factor.off":`Two-step verification is off. With it, signing in also takes a code from an app on your phone.`,"factor.on":{one:`Two-step verification is on. You have 1 recovery code left.`,other:`Two-step verification is on. You have {count} recovery codes left.`},"factor.provider":`You sign in with your company account. Set up two-step verification there.`,"factor.required":`Your team requires two-step verification.`,"factor.add":`Set up`,"factor.replace":`Replace app`,"factor.renew":`New recovery codes`,"factor.renewExplain":`Your current recovery codes will stop working.`,"factor.remove":`Turn off`,"factor.removeExplain":`Your password alone will be enough to sign in.`,"enroll.title":`Set up your authenticator app`,"enroll.password":`Confirm your password first. When you finish, your other devices are signed out.`,"enroll.scan":`Scan this with an authenticator app on your phone.`,"enroll.qr":`QR code for your authenticator app`,"enroll.manual":`Or type this key into the app:`,"enroll.code":`6-digit code from the app`,"enroll.current":`Code from your previous app, or a recovery code`,"recovery.title":`Save your recovery codes`,"recovery.explain":`If you lose your phone, each code replaces the app once. Keep them in a safe place; they are not shown again.`,"recovery.download":`Download`,"recovery.saved":`I have saved them`}
,rn={back:`Zurück zur Anmeldung`,continue:`Weiter`,wait:{one:`Zu viele Versuche. Bitte warten Sie eine Minute.`,other:`Zu viele Versuche. Bitte warten Sie {count} Minuten.`},"forgot.title":`Passwort zurücksetzen`,"forgot.explain":`Wir senden Ihnen per E-Mail einen Link, mit dem Sie ein neues Passwort wählen.`,"forgot.send":`Link senden`,"forgot.sentTitle":`Prüfen Sie Ihr Postfach`,"forgot.sent":`Wenn dieses Konto existiert und eine E-Mail-Adresse hat, ist ein Link unterwegs. Er gilt eine Stunde. Falls nichts ankommt, wenden Sie sich an einen Administrator.`,"forgot.askAdmin":`Bitten Sie einen Administrator, Ihr Passwort zurückzusetzen. Diese Installation versendet dafür keine E-Mails.`,"link.checking":`Ihr Link wird geprüft…`,"link.invalidTitle":`Dieser Link gilt nicht mehr`,"link.invalid":`Der Link ist abgelaufen oder wurde schon verwendet. Melden Sie sich mit Ihrem Passwort an oder fordern Sie einen neuen Link an.`,"link.welcome":`Willkommen, {name}`,"link.choose":`Wählen Sie ein Passwort für {name}.`,"link.replaces":`Dieser Browser ist als {name} angemeldet. Alle seine Tabs wechseln zum anderen Konto.`,"code.label":`Code`,"code.enter":`Geben Sie den Code aus Ihrer Authenticator-App oder einen Wiederherstellungscode ein.`,"code.lost":`Beides verloren? Ein Administrator kann die zweistufige Anmeldung zurücksetzen.`,"code.verify":`Bestätigen`,"code.noKey":`Der Server kann App-Codes zurzeit nicht prüfen. Nutzen Sie einen Wiederherstellungscode oder fragen Sie einen Administrator.`,"code.wrong":`Der Code ist falsch oder wurde schon verwendet. Versuchen Sie den nächsten.`,"factor.title":`Zweistufige Anmeldung`,"factor.off":`Die zweistufige Anmeldung ist aus. Mit ihr brauchen Sie zum Anmelden auch einen Code aus einer App auf Ihrem Telefon.`,"factor.on":{one:`Die zweistufige Anmeldung ist an. Sie haben noch 1 Wiederherstellungscode.`,other:`Die zweistufige Anmeldung ist an. Sie haben noch {count} Wiederherstellungscodes.`},"factor.provider":`Sie melden sich mit Ihrem Firmenkonto an. Richten Sie die zweistufige Anmeldung dort ein.`,"factor.required":`Ihr Team verlangt die zweistufige Anmeldung.`,"factor.add":`Einrichten`,"factor.replace":`App ersetzen`,"factor.renew":`Neue Wiederherstellungscodes`,"factor.renewExplain":`Ihre bisherigen Wiederherstellungscodes werden ungültig.`,"factor.remove":`Ausschalten`,"factor.removeExplain":`Zum Anmelden genügt dann Ihr Passwort.`,"enroll.title":`Authenticator-App einrichten`,"enroll.password":`Bestätigen Sie zuerst Ihr Passwort. Nach der Einrichtung sind Ihre anderen Geräte abgemeldet.`,"enroll.scan":`Scannen Sie dies mit einer Authenticator-App auf Ihrem Telefon.`,"enroll.qr":`QR-Code für Ihre Authenticator-App`,"enroll.manual":`Oder geben Sie diesen Schlüssel in die App ein:`,"enroll.code":`6-stelliger Code aus der App`,"enroll.current":`Code aus der bisherigen App oder Wiederherstellungscode`,"recovery.title":`Wiederherstellungscodes sichern`,"recovery.explain":`Wenn Sie Ihr Telefon verlieren, ersetzt jeder Code die App einmal. Bewahren Sie sie sicher auf; sie werden nicht noch einmal angezeigt.`,"recovery.download":`Herunterladen`,"recovery.saved":`Ich habe sie gesichert`}
,W=i(nn,{de:async()=>({default:rn})})
;function G(e){return e.code===`too_many_attempts`?W(`wait`,{count:Math.ceil((e.retry_ms||1)/6e4)}):e.code===`internal`&&e.field===`code`?W(`code.noKey`):e.code===`link_invalid`?W(`link.invalid`):e.code===`wrong_code`?W(`code.wrong`):v(e)}
var K=(e,t)=>String(e.get(t)??``)
;function q({title:e,action:t,disabled:r,error:i,isFinal:a,onSubmit:o,onClose:c,children:l}){let u=ee(null)
;return _(()=>{u.current?.querySelector(`input:not([hidden]), .button`)?.focus({preventScroll:!0})
},[e,t]),n(`form`,{ref:u,id:`sign-in`,onSubmit:e=>{e.preventDefault(),r||o?.(new FormData(e.currentTarget))
},children:[n(`h1`,{children:e}),l,n(ae,{text:i}),t&&n(s,{type:`submit`,primary:!0,disabled:r,children:t}),!a&&n(s,{bare:!!t,onClick:c,children:W(`back`)})]})}
var J=({name:e=`code`,label:t=W(`code.label`)})=>n(r,{label:t,name:e,autocomplete:`one-time-code`,autocapitalize:`none`,spellcheck:!1,maxLength:64,required:!0})
;function Y({Form:e,codes:t,onDone:r}){let i=`data:text/plain;charset=utf-8,${encodeURIComponent(`${t.join(`\r
`)}\r
`)}`
;return n(e,{title:W(`recovery.title`),action:W(`recovery.saved`),isFinal:!0,onSubmit:r,onClose:r,children:[n(`p`,{children:W(`recovery.explain`)}),n(`ul`,{class:`recovery-codes`,children:t.map(e=>n(`li`,{children:e},e))}),n(s,{icon:l,onClick:()=>Object.assign(document.createElement(`a`),{href:i,download:`holdfast-recovery-codes.txt`}).click(),children:W(`recovery.download`)})]})}
var an=e=>a(`POST /v1/sign-in/second-factor/secret`,{body:{...e,device:u()}})
;function on({Form:e,credentials:t,secret:i,replaces:o,onDone:s,onClose:c}){let{busy:l,error:d,run:f}=g(G)
,m=b(i)
,_=b(null)
;te(()=>{i||f(async()=>m.value=await an(t))
},[]);
let v=async e=>{let n={code:K(e,`code`),current_code:K(e,`current`)||null}
,r={...t,...n,secret:m.peek()?.secret??``,device:u()}
,i=a(`POST /v1/sign-in/second-factor/enable`,{body:r})
;h.peek()&&await re(i.then(({signed_in:e})=>e)),_.value=await i
}
,{value:y}=_
;return y?n(Y,{Form:e,codes:y.recovery_codes,onDone:()=>s(y.signed_in)}):n(e,{title:W(`enroll.title`),action:m.value&&W(`code.verify`),disabled:l.value,error:d.value,onSubmit:e=>void f(()=>v(e)),onClose:c,children:[n(`p`,{children:[!h.value&&W(`factor.required`),` `,W(`enroll.scan`)]}),m.value&&n(p,{children:[n(sn,{text:m.value.uri}),n(`p`,{class:`soft`,children:[W(`enroll.manual`),` `,n(`code`,{class:`setup-key`,children:m.value.secret.replace(/.{4}(?!$)/g,`$& `)})]}),n(r,{label:W(`enroll.code`),name:`code`,inputMode:`numeric`,autocomplete:`one-time-code`,maxLength:8,required:!0}),o&&n(J,{name:`current`,label:W(`enroll.current`)})]})]})}
function sn({text:e}){let{data:t,size:r}=en(e,{border:4})
,i=t.flatMap((e,t)=>e.map((e,n)=>e?`M${n} ${t}h1v1h-1z`:``))
;return n(`svg`,{class:`qr-code`,viewBox:`0 0 ${r} ${r}`,"shape-rendering":`crispEdges`,role:`img`,"aria-label":W(`enroll.qr`),children:[n(`rect`,{width:r,height:r,fill:`#fff`}),n(`path`,{d:i.join(``),fill:`#000`})]})}
var X=8
;function cn(e){return e.code===`wrong_password`?t(`password.wrong`):e.code===`no_password`?t(`password.none`):v(e)}
function ln(e){let n=K(e,`new`)
;return[...n].length<X?t(`password.short`,{length:X}):n===e.get(`again`)?``:t(`password.differs`)}
function Z(){let{busy:e,error:n,run:r}=g(cn)
;return{busy:e,error:n,submit:async(e,i,o)=>{let s={current:i,new:K(e,`new`)}
;return n.value=ln(e)||(s.new===i?t(`password.same`):``),!n.value&&r(()=>re(a(`POST /v1/agents/me/password`,{token:o,body:s})))}}}
var Q=({agent:e})=>n(p,{children:[n(`input`,{hidden:!0,readOnly:!0,name:`agent`,autocomplete:`username`,value:e}),n(r,{label:t(`password.new`),hint:t(`password.hint`,{length:X}),name:`new`,type:`password`,autocomplete:`new-password`,required:!0}),n(r,{label:t(`password.again`),name:`again`,type:`password`,autocomplete:`new-password`,required:!0})]})
;function un({onClose:e}){let{busy:i,error:a,submit:o}=Z()
,s=b(!1)
,c=async e=>{await o(e,String(e.get(`current`)??``),h.peek()?.token??``)&&(s.value=!0)
}
;return n(S,{title:t(`password.change`),action:s.value?void 0:t(`password.save`),disabled:i.value,error:a.value,onSubmit:e=>void c(e),onClose:e,children:s.value?n(`p`,{role:`status`,children:t(`password.done`)}):n(p,{children:[n(r,{label:t(`password.current`),name:`current`,type:`password`,autocomplete:`current-password`,required:!0}),n(Q,{agent:h.value?.agent??``})]})},s.value)}
function dn({credentials:e,token:r}){let{busy:i,error:a,submit:o}=Z()
;return n(q,{title:t(`password.choose`),action:t(`password.save`),disabled:i.value,error:a.value,onSubmit:t=>void o(t,e.password,r),onClose:d,children:[n(`p`,{children:t(`password.temporary`)}),n(Q,{agent:e.agent})]})}
var er=[300,700,1500,3e3]
;function tr(){let{busy:e,error:i,run:s}=g()
,c=b(!1)
,l=async e=>{await a(`POST /v1/sign-in/forgot-password`,{body:{agent:e,language:o()}}),c.value=!0
}
;return n(q,{title:W(c.value?`forgot.sentTitle`:`forgot.title`),action:c.value?void 0:W(`forgot.send`),disabled:e.value,error:i.value,onSubmit:e=>void s(()=>l(K(e,`agent`))),onClose:d,children:[n(`p`,{role:`status`,children:W(c.value?`forgot.sent`:`forgot.explain`)}),!c.value&&n(r,{label:t(`signIn.name`),name:`agent`,autocomplete:`username`,autocapitalize:`none`,spellcheck:!1,required:!0})]})}
var nr=()=>n(q,{title:W(`forgot.title`),onClose:d,children:n(`p`,{children:W(`forgot.askAdmin`)})})
,$=()=>history.replaceState(null,``,location.pathname)
;async function rr(t,n){for(let r
 of er)try{return await x(t,n)}catch(t){if(!(t instanceof ie))throw t;await e(r)
}d()
}
function ir({link:e}){let{data:r,problem:i}=y(()=>a(`POST /v1/sign-in/link`,{body:e}),e.key)
,{busy:o,error:s,run:l}=g(G)
,u=async t=>{await a(`POST /v1/sign-in/link/password`,{body:{link:e,new:t}}),$(),await rr(e.account,t)
}
,f=e=>{s.value=ln(e),s.value||l(()=>u(K(e,`new`)))
}
,p=()=>{$(),d()
}
,{value:m}=r
;if(!m)return n(q,{title:i.value?W(`link.invalidTitle`):t(`password.choose`),onClose:p,children:n(`p`,{role:`status`,children:W(i.value?`link.invalid`:`link.checking`)})});let h=ne()
;return n(q,{title:m.invitation?W(`link.welcome`,{name:c(m.nick)}):W(`forgot.title`),action:t(`password.save`),disabled:o.value,error:s.value,onSubmit:f,onClose:p,children:[n(`p`,{children:W(`link.choose`,{name:e.account})}),h&&h.agent!==e.account&&n(`p`,{class:`soft`,children:W(`link.replaces`,{name:h.agent})}),n(Q,{agent:e.account})]})}
function ar({onClose:e}){let t=b(null)
,r=()=>t.value=null
,{value:i}=t
;return i?i===`add`||i===`replace`?n(lr,{replaces:i===`replace`,onClose:r}):n(ur,{task:i,onClose:r}):n(cr,{onChoose:e=>t.value=e,onClose:e})}
function or({password:e,second_factor:t,second_factor_required:n}){return e===`none`?[]:t?n?[`renew`,`replace`]:[`renew`,`replace`,`remove`]:[`add`]}
function sr({password:e,second_factor:t,recovery_codes:n}){return e===`none`?W(`factor.provider`):t?W(`factor.on`,{count:n}):W(`factor.off`)}
function cr({onChoose:e,onClose:t}){let{data:r,problem:i}=y(()=>a(`GET /v1/agents/me/account`,{}),``)
,{value:o}=r
;return n(S,{title:W(`factor.title`),error:i.value?m(i.value):``,onClose:t,children:[n(`p`,{role:`status`,children:o&&sr(o)}),o&&n(`div`,{class:`factor-tasks`,children:or(o).map(t=>n(s,{primary:t===`add`,onClick:()=>e(t),children:W(`factor.${t}`)},t))})]},!o)}
function lr({replaces:e,onClose:i}){let{busy:a,error:o,run:s}=g(e=>e.code===`sign_in_failed`?t(`password.wrong`):G(e))
,c=b(null)
,l=async e=>{let t={agent:h.peek()?.agent??``,password:e}
;c.value={credentials:t,secret:await an(t)}
}
;return c.value?n(on,{Form:S,...c.value,replaces:e,onDone:i,onClose:i}):n(S,{title:W(`enroll.title`),action:W(`continue`),disabled:a.value,error:o.value,onSubmit:e=>void s(()=>l(K(e,`password`))),onClose:i,children:[n(`p`,{children:W(`enroll.password`)}),n(r,{label:t(`password.current`),name:`password`,type:`password`,autocomplete:`current-password`,required:!0})]})}
function ur({task:e,onClose:t}){let{busy:r,error:i,run:o}=g(G)
,s=b(null)
,c=async n=>{if(e===`remove`)return a(`POST /v1/agents/me/second-factor/remove`,{body:n}).then(t);s.value=(await a(`POST /v1/agents/me/second-factor/recovery-codes`,{body:n})).recovery_codes
}
;return s.value?n(Y,{Form:S,codes:s.value,onDone:t}):n(S,{title:W(`factor.title`),action:W(`factor.${e}`),disabled:r.value,error:i.value,onSubmit:e=>void o(()=>c({code:K(e,`code`)})),onClose:t,children:[n(`p`,{children:[W(`factor.${e}Explain`),` `,W(`code.enter`)]}),n(J,{})]})}
function dr({step:e}){switch(e.kind){case`forgot`:return e.byEmail?n(tr,{}):n(nr,{});case`link`:return n(ir,{link:e.link});case`code`:return n(ei,{credentials:e.credentials});case`temporary`:return n(dn,{credentials:e.credentials,token:e.token});case`setup`:return n(on,{Form:q,credentials:e.credentials,onDone:t=>f(t,e.credentials.password),onClose:d})}}
function ei({credentials:{agent:e,password:t}}){let{busy:r,error:i,run:a}=g(G)
;return n(q,{title:W(`factor.title`),action:W(`code.verify`),disabled:r.value,error:i.value,onSubmit:n=>void a(()=>x(e,t,K(n,`code`))),onClose:d,children:[n(`p`,{children:W(`code.enter`)}),n(J,{}),n(`p`,{class:`soft`,children:W(`code.lost`)})]})}
export{un as PasswordDialog,ar as SecondFactorDialog,dr as Step};
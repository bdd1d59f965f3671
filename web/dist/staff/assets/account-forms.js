import{$n as e,Ar as t,En as n,Er as r,Et as i,Gr as a,Kr as o,Qn as s,St as c,Tt as l,Ut as u,Xr as d,Zn as f,di as p,dt as m,er as h,ft as g,ir as _,mt as v,oi as y,or as b,pt as x,rr as S,si as ee,ui as te,ur as ne,vt as re,xr as ie,yt as C}from"./shared.js";function w(e){"@babel/helpers - typeof";
return w=typeof Symbol==`function`&&typeof Symbol.iterator==`symbol`?function(e){return typeof e}:function(e){return e&&typeof Symbol==`function`&&e.constructor===Symbol&&e!==Symbol.prototype?`symbol`:typeof e},w(e)}
function ae(e,t){if(w(e)!=`object`||!e)return e;var n
;if(typeof Symbol<`u`&&(n=e[Symbol.toPrimitive])!==void 0){var r=n.call(e,t||`default`)
;if(w(r)!=`object`)return r;throw TypeError(`@@toPrimitive must return a primitive value.`)}return(t===`string`?String:Number)(e)}
function T(e,t,n){return(t=function(e){var t=ae(e,`string`)
;return w(t)==`symbol`?t:t+``}(t))in e?Object.defineProperty(e,t,{value:n,enumerable:!0,configurable:!0,writable:!0}):e[t]=n,e}
var E=(e=>(e[e.Border=-1]=`Border`,e[e.Data=0]=`Data`,e[e.Function=1]=`Function`,e[e.Position=2]=`Position`,e[e.Timing=3]=`Timing`,e[e.Alignment=4]=`Alignment`,e))(E||{})
,oe=[0,1]
,D=[1,0]
,O=[2,3]
,k=[3,2]
,se={L:oe,M:D,Q:O,H:k}
,ce=/^\d*$/
,le=/^[A-Z0-9 $%*+./:-]*$/
,A=`0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ $%*+-./:`
,j=1
,M=40
,N=3
,ue=3
,P=40
,de=10
,F=[[-1,7,10,15,20,26,18,20,24,30,18,20,24,26,30,22,24,28,30,28,28,28,28,30,30,26,28,30,30,30,30,30,30,30,30,30,30,30,30,30,30],[-1,10,16,26,18,24,16,18,22,22,26,30,22,22,24,24,28,28,26,26,26,26,28,28,28,28,28,28,28,28,28,28,28,28,28,28,28,28,28,28,28],[-1,13,22,18,26,18,24,18,22,20,24,28,26,24,20,30,24,28,28,26,30,28,30,30,30,30,28,30,30,30,30,30,30,30,30,30,30,30,30,30,30],[-1,17,28,22,16,22,28,26,26,24,28,24,28,22,24,24,30,28,28,26,28,30,24,30,30,30,30,30,30,30,30,30,30,30,30,30,30,30,30,30,30]]
,I=[[-1,1,1,1,1,1,2,2,2,2,4,4,4,4,4,6,6,6,6,7,8,8,9,9,10,12,12,12,13,14,15,16,17,18,19,19,20,21,22,24,25],[-1,1,1,1,2,2,4,4,4,5,5,5,8,9,9,10,10,11,13,14,16,17,17,18,20,21,23,25,26,28,29,31,33,35,37,38,40,43,45,47,49],[-1,1,1,2,2,4,4,6,6,8,8,8,10,12,16,12,17,16,18,21,20,23,23,25,27,29,34,34,35,38,40,43,45,48,51,53,56,59,62,65,68],[-1,1,1,2,4,4,4,5,6,8,8,11,11,16,16,18,16,19,21,25,25,25,34,30,32,35,37,40,42,45,48,51,54,57,60,63,66,70,74,77,81]]
,et=class{constructor(e,t,n,r){if(T(this,`size`,void 0),T(this,`mask`,void 0),T(this,`modules`,[]),T(this,`types`,[]),this.version=e,this.ecc=t,e<j||e>M)throw RangeError(`Version value out of range`);if(r<-1||r>7)throw RangeError(`Mask value out of range`);this.size=e*4+17;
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
;e<this.size;e++)this.setFunctionModule(6,e,e%2==0,E.Timing),this.setFunctionModule(e,6,e%2==0,E.Timing);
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
;e<=5;e++)this.setFunctionModule(8,e,R(r,e));
this.setFunctionModule(8,7,R(r,6)),this.setFunctionModule(8,8,R(r,7)),this.setFunctionModule(7,8,R(r,8));
for(let e=9
;e<15;e++)this.setFunctionModule(14-e,8,R(r,e));
for(let e=0
;e<8;e++)this.setFunctionModule(this.size-1-e,8,R(r,e));
for(let e=8
;e<15;e++)this.setFunctionModule(8,this.size-15+e,R(r,e));
this.setFunctionModule(8,this.size-8,!0)
}
drawVersion(){if(this.version<7)return;let e=this.version
;for(let t=0
;t<12;t++)e=e<<1^(e>>>11)*7973;
let t=this.version<<12|e
;for(let e=0
;e<18;e++){let n=R(t,e)
,r=this.size-11+e%3
,i=Math.floor(e/3)
;this.setFunctionModule(r,i,n),this.setFunctionModule(i,r,n)
}}
drawFinderPattern(e,t){for(let n=-4
;n<=4;n++)for(let r=-4
;r<=4;r++){let i=Math.max(Math.abs(r),Math.abs(n))
,a=e+r
,o=t+n
;a>=0&&a<this.size&&o>=0&&o<this.size&&this.setFunctionModule(a,o,i!==2&&i!==4,E.Position)
}}
drawAlignmentPattern(e,t){for(let n=-2
;n<=2;n++)for(let r=-2
;r<=2;r++)this.setFunctionModule(e+r,t+n,Math.max(Math.abs(r),Math.abs(n))!==1,E.Alignment)
}
setFunctionModule(e,t,n,r=E.Function){this.modules[t][e]=n,this.types[t][e]=r
}
addEccAndInterleave(e){let t=this.version
,n=this.ecc
;if(e.length!==G(t,n))throw RangeError(`Invalid argument`);let r=I[n[0]][t]
,i=F[n[0]][t]
,a=Math.floor(W(t)/8)
,o=r-a%r
,s=Math.floor(a/r)
,c=[]
,l=ct(i)
;for(let t=0
,n=0
;t<r;t++){let r=e.slice(n,n+s-i+(t<o?0:1))
;n+=r.length;
let a=lt(r,l)
;t<o&&r.push(0),c.push(r.concat(a))
}let u=[]
;for(let e=0
;e<c[0].length;e++)c.forEach((t,n)=>{(e!==s-i||n>=o)&&u.push(t[e])
});
return u}
drawCodewords(e){if(e.length!==Math.floor(W(this.version)/8))throw RangeError(`Invalid argument`);let t=0
;for(let n=this.size-1
;n>=1;n-=2){n===6&&(n=5);
for(let r=0
;r<this.size;r++)for(let i=0
;i<2;i++){let a=n-i
,o=n+1&2?r:this.size-1-r
;!this.types[o][a]&&t<e.length*8&&(this.modules[o][a]=R(e[t>>>3],7-(t&7)),t++)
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
;a<this.size;a++)this.modules[t][a]===n?++r===5?e+=N:r>5&&e++:(this.finderPenaltyAddHistory(r,i),n||(e+=this.finderPenaltyCountPatterns(i)*P),n=this.modules[t][a],r=1);
e+=this.finderPenaltyTerminateAndCount(n,r,i)*P
}for(let t=0
;t<this.size;t++){let n=!1
,r=0
,i=[0,0,0,0,0,0,0]
;for(let a=0
;a<this.size;a++)this.modules[a][t]===n?++r===5?e+=N:r>5&&e++:(this.finderPenaltyAddHistory(r,i),n||(e+=this.finderPenaltyCountPatterns(i)*P),n=this.modules[a][t],r=1);
e+=this.finderPenaltyTerminateAndCount(n,r,i)*P
}for(let t=0
;t<this.size-1;t++)for(let n=0
;n<this.size-1;n++){let r=this.modules[t][n]
;r===this.modules[t][n+1]&&r===this.modules[t+1][n]&&r===this.modules[t+1][n+1]&&(e+=ue)
}let t=0
;for(let e
 of this.modules)t=e.reduce((e,t)=>e+ +!!t,t);
let n=this.size*this.size
,r=Math.ceil(Math.abs(t*20-n*10)/n)-1
;return e+=r*de}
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
;function L(e,t,n){if(t<0||t>31||e>>>t)throw RangeError(`Value out of range`);for(let r=t-1
;r>=0;r--)n.push(e>>>r&1)
}
function R(e,t){return!!(e>>>t&1)}
var z=class{constructor(e,t,n){if(this.mode=e,this.numChars=t,this.bitData=n,t<0)throw RangeError(`Invalid argument`);this.bitData=n.slice()
}
getData(){return this.bitData.slice()}
}
,tt=[1,10,12,14]
,nt=[2,9,11,13]
,rt=[4,8,16,16]
;function B(e,t){return e[Math.floor((t+7)/17)+1]}
function V(e){let t=[]
;for(let n
 of e)L(n,8,t);
return new z(rt,e.length,t)}
function it(e){if(!H(e))throw RangeError(`String contains non-numeric characters`);let t=[]
;for(let n=0
;n<e.length;){let r=Math.min(e.length-n,3)
;L(Number.parseInt(e.substring(n,n+r),10),r*3+1,t),n+=r
}return new z(tt,e.length,t)}
function at(e){if(!U(e))throw RangeError(`String contains unencodable characters in alphanumeric mode`);let t=[]
,n=0
;for(;n+2<=e.length;n+=2){let r=A.indexOf(e.charAt(n))*45
;r+=A.indexOf(e.charAt(n+1)),L(r,11,t)
}return n<e.length&&L(A.indexOf(e.charAt(n)),6,t),new z(nt,e.length,t)}
function H(e){return ce.test(e)}
function U(e){return le.test(e)}
function ot(e,t){let n=0
;for(let r
 of e){let e=B(r.mode,t)
;if(r.numChars>=1<<e)return 1/0;n+=4+e+r.bitData.length
}return n}
function st(e){e=encodeURI(e);
let t=[]
;for(let n=0
;n<e.length;n++)e.charAt(n)===`%`?(t.push(Number.parseInt(e.substring(n+1,n+3),16)),n+=2):t.push(e.charCodeAt(n));
return t}
function W(e){if(e<j||e>M)throw RangeError(`Version number out of range`);let t=(16*e+128)*e+64
;if(e>=2){let n=Math.floor(e/7)+2
;t-=(25*n-10)*n-55,e>=7&&(t-=36)
}return t}
function G(e,t){return Math.floor(W(e)/8)-F[t[0]][e]*I[t[0]][e]}
function ct(e){if(e<1||e>255)throw RangeError(`Degree out of range`);let t=[]
;for(let n=0
;n<e-1;n++)t.push(0);
t.push(1);
let n=1
;for(let r=0
;r<e;r++){for(let e=0
;e<t.length;e++)t[e]=K(t[e],n),e+1<t.length&&(t[e]^=t[e+1]);
n=K(n,2)
}return t}
function lt(e,t){let n=t.map(e=>0)
;for(let r
 of e){let e=r^n.shift()
;n.push(0),t.forEach((t,r)=>n[r]^=K(t,e))
}return n}
function K(e,t){if(e>>>8||t>>>8)throw RangeError(`Byte out of range`);let n=0
;for(let r=7
;r>=0;r--)n=n<<1^(n>>>7)*285,n^=(t>>>r&1)*e;
return n}
function ut(e,t,n=1,r=40,i=-1,a=!0){if(!(j<=n&&n<=r&&r<=M)||i<-1||i>7)throw RangeError(`Invalid value`);let o
,s
;for(o=n;;o++){let n=G(o,t)*8
,i=ot(e,o)
;if(i<=n){s=i;
break}if(o>=r)throw RangeError(`Data too long`)}for(let e
 of[D,O,k])a&&s<=G(o,e)*8&&(t=e);
let c=[]
;for(let t
 of e){L(t.mode[0],4,c),L(t.numChars,B(t.mode,o),c);
for(let e
 of t.getData())c.push(e)
}let l=G(o,t)*8
;L(0,Math.min(4,l-c.length),c),L(0,(8-c.length%8)%8,c);
for(let e=236
;c.length<l;e^=253)L(e,8,c);
let u=Array.from({length:Math.ceil(c.length/8)},()=>0)
;return c.forEach((e,t)=>u[t>>>3]|=e<<7-(t&7)),new et(o,t,u,i)}
function dt(e,t){let{ecc:n=`L`,boostEcc:r=!1,minVersion:i=1,maxVersion:a=40,maskPattern:o=-1,border:s=1}=t||{}
,c=typeof e==`string`?e===``?[]:H(e)?[it(e)]:U(e)?[at(e)]:[V(st(e))]:Array.isArray(e)?[V(e)]:void 0
;if(!c)throw Error(`uqr only supports encoding string and binary data, but got: ${typeof e}`);let l=ut(c,se[n],i,a,o,r)
,u=en({version:l.version,maskPattern:l.mask,size:l.size,data:l.modules,types:l.types},s)
;return t?.invert&&(u.data=u.data.map(e=>e.map(e=>!e))),t?.onEncoded?.(u),u}
function en(e,t=1){if(!t)return e;let{size:n}=e
,r=n+t*2
;e.size=r,e.data.forEach(e=>{for(let n=0
;n<t;n++)e.unshift(!1),e.push(!1)
});
for(let n=0
;n<t;n++)e.data.unshift(Array.from({length:r},e=>!1)),e.data.push(Array.from({length:r},e=>!1));
let i=E.Border
;e.types.forEach(e=>{for(let n=0
;n<t;n++)e.unshift(i),e.push(i)
});
for(let n=0
;n<t;n++)e.types.unshift(Array.from({length:r},e=>i)),e.types.push(Array.from({length:r},e=>i));
return e}
var tn={back:`Back to sign-in`,continue:`Continue`,wait:{one:`Too many attempts. Try again in a minute.`,other:`Too many attempts. Try again in {count} minutes.`},"forgot.title":`Reset your password`,"forgot.explain":`We will email you a link to choose a new password.`,"forgot.send":`Send link`,"forgot.sentTitle":`Check your email`,"forgot.sent":`If this account exists and has an email address, a link is on its way. It works for one hour. If nothing arrives, ask an admin.`,"forgot.askAdmin":`Ask an admin to reset your password. This installation does not send reset emails.`,"link.checking":`Checking your link…`,"link.invalidTitle":`This link no longer works`,"link.invalid":`The link has expired or was already used. Sign in with your password, or ask for a new link.`,"link.welcome":`Welcome, {name}`,"link.choose":`Choose a password for {name}.`,"link.replaces":`This browser is signed in as {name}. All its tabs will switch to the other account.`,"code.label":`Code`,"code.enter":`Enter the code from your authenticator app, or a recovery code.`,"code.lost":`Lost both? An admin can reset two-step verification for you.`,"code.verify":`Verify`,"code.noKey":`The server cannot check codes from apps at the moment. Use a recovery code, or ask an admin.`,"code.wrong":`The code is incorrect or was already used. Try the next one.`,"factor.title":`Two-step verification`,"factor.off":`Two-step verification is off. With it, signing in also takes a code from an app on your phone.`,"factor.on":{one:`Two-step verification is on. You have 1 recovery code left.`,other:`Two-step verification is on. You have {count} recovery codes left.`},"factor.provider":`You sign in with your company account. Set up two-step verification there.`,"factor.required":`Your team requires two-step verification.`,"factor.add":`Set up`,"factor.replace":`Replace app`,"factor.renew":`New recovery codes`,"factor.renewExplain":`Your current recovery codes will stop working.`,"factor.remove":`Turn off`,"factor.removeExplain":`Your password alone will be enough to sign in.`,"enroll.title":`Set up your authenticator app`,"enroll.password":`Confirm your password first. When you finish, your other devices are signed out.`,"enroll.scan":`Scan this with an authenticator app on your phone.`,"enroll.qr":`QR code for your authenticator app`,"enroll.manual":`Or type this key into the app:`,"enroll.code":`6-digit code from the app`,"enroll.current":`Code from your previous app, or a recovery code`,"recovery.title":`Save your recovery codes`,"recovery.explain":`If you lose your phone, each code replaces the app once. Keep them in a safe place; they are not shown again.`,"recovery.download":`Download`,"recovery.saved":`I have saved them`}
,nn={back:`Zurück zur Anmeldung`,continue:`Weiter`,wait:{one:`Zu viele Versuche. Bitte warten Sie eine Minute.`,other:`Zu viele Versuche. Bitte warten Sie {count} Minuten.`},"forgot.title":`Passwort zurücksetzen`,"forgot.explain":`Wir senden Ihnen per E-Mail einen Link, mit dem Sie ein neues Passwort wählen.`,"forgot.send":`Link senden`,"forgot.sentTitle":`Prüfen Sie Ihr Postfach`,"forgot.sent":`Wenn dieses Konto existiert und eine E-Mail-Adresse hat, ist ein Link unterwegs. Er gilt eine Stunde. Falls nichts ankommt, wenden Sie sich an einen Administrator.`,"forgot.askAdmin":`Bitten Sie einen Administrator, Ihr Passwort zurückzusetzen. Diese Installation versendet dafür keine E-Mails.`,"link.checking":`Ihr Link wird geprüft…`,"link.invalidTitle":`Dieser Link gilt nicht mehr`,"link.invalid":`Der Link ist abgelaufen oder wurde schon verwendet. Melden Sie sich mit Ihrem Passwort an oder fordern Sie einen neuen Link an.`,"link.welcome":`Willkommen, {name}`,"link.choose":`Wählen Sie ein Passwort für {name}.`,"link.replaces":`Dieser Browser ist als {name} angemeldet. Alle seine Tabs wechseln zum anderen Konto.`,"code.label":`Code`,"code.enter":`Geben Sie den Code aus Ihrer Authenticator-App oder einen Wiederherstellungscode ein.`,"code.lost":`Beides verloren? Ein Administrator kann die zweistufige Anmeldung zurücksetzen.`,"code.verify":`Bestätigen`,"code.noKey":`Der Server kann App-Codes zurzeit nicht prüfen. Nutzen Sie einen Wiederherstellungscode oder fragen Sie einen Administrator.`,"code.wrong":`Der Code ist falsch oder wurde schon verwendet. Versuchen Sie den nächsten.`,"factor.title":`Zweistufige Anmeldung`,"factor.off":`Die zweistufige Anmeldung ist aus. Mit ihr brauchen Sie zum Anmelden auch einen Code aus einer App auf Ihrem Telefon.`,"factor.on":{one:`Die zweistufige Anmeldung ist an. Sie haben noch 1 Wiederherstellungscode.`,other:`Die zweistufige Anmeldung ist an. Sie haben noch {count} Wiederherstellungscodes.`},"factor.provider":`Sie melden sich mit Ihrem Firmenkonto an. Richten Sie die zweistufige Anmeldung dort ein.`,"factor.required":`Ihr Team verlangt die zweistufige Anmeldung.`,"factor.add":`Einrichten`,"factor.replace":`App ersetzen`,"factor.renew":`Neue Wiederherstellungscodes`,"factor.renewExplain":`Ihre bisherigen Wiederherstellungscodes werden ungültig.`,"factor.remove":`Ausschalten`,"factor.removeExplain":`Zum Anmelden genügt dann Ihr Passwort.`,"enroll.title":`Authenticator-App einrichten`,"enroll.password":`Bestätigen Sie zuerst Ihr Passwort. Nach der Einrichtung sind Ihre anderen Geräte abgemeldet.`,"enroll.scan":`Scannen Sie dies mit einer Authenticator-App auf Ihrem Telefon.`,"enroll.qr":`QR-Code für Ihre Authenticator-App`,"enroll.manual":`Oder geben Sie diesen Schlüssel in die App ein:`,"enroll.code":`6-stelliger Code aus der App`,"enroll.current":`Code aus der bisherigen App oder Wiederherstellungscode`,"recovery.title":`Wiederherstellungscodes sichern`,"recovery.explain":`Wenn Sie Ihr Telefon verlieren, ersetzt jeder Code die App einmal. Bewahren Sie sie sicher auf; sie werden nicht noch einmal angezeigt.`,"recovery.download":`Herunterladen`,"recovery.saved":`Ich habe sie gesichert`}
,q=a(tn,{de:async()=>({default:nn})})
;function J(e){return e.code===`too_many_attempts`?q(`wait`,{count:Math.ceil((e.retry_ms||1)/6e4)}):e.code===`internal`&&e.field===`code`?q(`code.noKey`):e.code===`link_invalid`?q(`link.invalid`):e.code===`wrong_code`?q(`code.wrong`):v(e)}
var Y=(e,t)=>String(e.get(t)??``)
;function X({title:e,action:t,disabled:r,error:i,isFinal:a,onSubmit:o,onClose:s,children:c}){let u=y(null)
;return ee(()=>{u.current?.querySelector(`input:not([hidden]), .button`)?.focus({preventScroll:!0})
},[e,t]),n(`form`,{ref:u,id:`sign-in`,onSubmit:e=>{e.preventDefault(),r||o?.(new FormData(e.currentTarget))
},children:[n(`h1`,{children:e}),c,n(re,{text:i}),t&&n(l,{type:`submit`,primary:!0,disabled:r,children:t}),!a&&n(l,{bare:!!t,onClick:s,children:q(`back`)})]})}
var Z=({name:e=`code`,label:t=q(`code.label`)})=>n(i,{label:t,name:e,autocomplete:`one-time-code`,autocapitalize:`none`,spellcheck:!1,maxLength:64,required:!0})
;function rn({Form:e,codes:t,onDone:r}){let i=`data:text/plain;charset=utf-8,${encodeURIComponent(`${t.join(`\r
`)}\r
`)}`
;return n(e,{title:q(`recovery.title`),action:q(`recovery.saved`),isFinal:!0,onSubmit:r,onClose:r,children:[n(`p`,{children:q(`recovery.explain`)}),n(`ul`,{class:`recovery-codes`,children:t.map(e=>n(`li`,{children:e},e))}),n(l,{icon:u,onClick:()=>Object.assign(document.createElement(`a`),{href:i,download:`holdfast-recovery-codes.txt`}).click(),children:q(`recovery.download`)})]})}
var an=t=>f(`POST /v1/sign-in/second-factor/secret`,{body:{...t,device:e()}})
;function on({Form:t,credentials:r,secret:a,replaces:o,onDone:s,onClose:c}){let{busy:l,error:u,run:m}=g(J)
,h=d(a)
,v=d(null)
;te(()=>{a||m(async()=>h.value=await an(r))
},[]);
let y=async t=>{let n={code:Y(t,`code`),current_code:Y(t,`current`)||null}
,i={...r,...n,secret:h.peek()?.secret??``,device:e()}
,a=f(`POST /v1/sign-in/second-factor/enable`,{body:i})
;S.peek()&&await _(a.then(({signed_in:e})=>e)),v.value=await a
}
,{value:b}=v
;return b?n(rn,{Form:t,codes:b.recovery_codes,onDone:()=>s(b.signed_in)}):n(t,{title:q(`enroll.title`),action:h.value&&q(`code.verify`),disabled:l.value,error:u.value,onSubmit:e=>void m(()=>y(e)),onClose:c,children:[n(`p`,{children:[!S.value&&q(`factor.required`),` `,q(`enroll.scan`)]}),h.value&&n(p,{children:[n(sn,{text:h.value.uri}),n(`p`,{class:`soft`,children:[q(`enroll.manual`),` `,n(`code`,{class:`setup-key`,children:h.value.secret.replace(/.{4}(?!$)/g,`$& `)})]}),n(i,{label:q(`enroll.code`),name:`code`,inputMode:`numeric`,autocomplete:`one-time-code`,maxLength:8,required:!0}),o&&n(Z,{name:`current`,label:q(`enroll.current`)})]})]})}
function sn({text:e}){let{data:t,size:r}=dt(e,{border:4})
,i=t.flatMap((e,t)=>e.map((e,n)=>e?`M${n} ${t}h1v1h-1z`:``))
;return n(`svg`,{class:`qr-code`,viewBox:`0 0 ${r} ${r}`,"shape-rendering":`crispEdges`,role:`img`,"aria-label":q(`enroll.qr`),children:[n(`rect`,{width:r,height:r,fill:`#fff`}),n(`path`,{d:i.join(``),fill:`#000`})]})}
var Q=8
;function cn(e){return e.code===`wrong_password`?t(`password.wrong`):e.code===`no_password`?t(`password.none`):v(e)}
function ln(e){let n=Y(e,`new`)
;return[...n].length<Q?t(`password.short`,{length:Q}):n===e.get(`again`)?``:t(`password.differs`)}
function un(){let{busy:e,error:n,run:r}=g(cn)
;return{busy:e,error:n,submit:async(e,i,a)=>{let o={current:i,new:Y(e,`new`)}
;return n.value=ln(e)||(o.new===i?t(`password.same`):``),!n.value&&r(()=>_(f(`POST /v1/agents/me/password`,{token:a,body:o})))}}}
var $=({agent:e})=>n(p,{children:[n(`input`,{hidden:!0,readOnly:!0,name:`agent`,autocomplete:`username`,value:e}),n(i,{label:t(`password.new`),hint:t(`password.hint`,{length:Q}),name:`new`,type:`password`,autocomplete:`new-password`,required:!0}),n(i,{label:t(`password.again`),name:`again`,type:`password`,autocomplete:`new-password`,required:!0})]})
;function dn({onClose:e}){let{busy:r,error:a,submit:o}=un()
,s=d(!1)
,c=async e=>{await o(e,String(e.get(`current`)??``),S.peek()?.token??``)&&(s.value=!0)
}
;return n(C,{title:t(`password.change`),action:s.value?void 0:t(`password.save`),disabled:r.value,error:a.value,onSubmit:e=>void c(e),onClose:e,children:s.value?n(`p`,{role:`status`,children:t(`password.done`)}):n(p,{children:[n(i,{label:t(`password.current`),name:`current`,type:`password`,autocomplete:`current-password`,required:!0}),n($,{agent:S.value?.agent??``})]})},s.value)}
function er({credentials:e,token:r}){let{busy:i,error:a,submit:o}=un()
;return n(X,{title:t(`password.choose`),action:t(`password.save`),disabled:i.value,error:a.value,onSubmit:t=>void o(t,e.password,r),onClose:s,children:[n(`p`,{children:t(`password.temporary`)}),n($,{agent:e.agent})]})}
var tr=[300,700,1500,3e3]
;function nr(){let{busy:e,error:r,run:a}=g()
,o=d(!1)
,l=async e=>{await f(`POST /v1/sign-in/forgot-password`,{body:{agent:e,language:c()}}),o.value=!0
}
;return n(X,{title:q(o.value?`forgot.sentTitle`:`forgot.title`),action:o.value?void 0:q(`forgot.send`),disabled:e.value,error:r.value,onSubmit:e=>void a(()=>l(Y(e,`agent`))),onClose:s,children:[n(`p`,{role:`status`,children:q(o.value?`forgot.sent`:`forgot.explain`)}),!o.value&&n(i,{label:t(`signIn.name`),name:`agent`,autocomplete:`username`,autocapitalize:`none`,spellcheck:!1,required:!0})]})}
var rr=()=>n(X,{title:q(`forgot.title`),onClose:s,children:n(`p`,{children:q(`forgot.askAdmin`)})})
,ir=()=>history.replaceState(null,``,location.pathname)
;async function ar(e,t){for(let n
 of tr)try{return await b(e,t)}catch(e){if(!(e instanceof ie))throw e;await r(n)
}s()
}
function or({link:e}){let{data:r,problem:i}=x(()=>f(`POST /v1/sign-in/link`,{body:e}),e.key)
,{busy:a,error:c,run:l}=g(J)
,u=async t=>{await f(`POST /v1/sign-in/link/password`,{body:{link:e,new:t}}),ir(),await ar(e.account,t)
}
,d=e=>{c.value=ln(e),c.value||l(()=>u(Y(e,`new`)))
}
,p=()=>{ir(),s()
}
,{value:m}=r
;if(!m)return n(X,{title:i.value?q(`link.invalidTitle`):t(`password.choose`),onClose:p,children:n(`p`,{role:`status`,children:q(i.value?`link.invalid`:`link.checking`)})});let h=ne()
;return n(X,{title:m.invitation?q(`link.welcome`,{name:o(m.nick)}):q(`forgot.title`),action:t(`password.save`),disabled:a.value,error:c.value,onSubmit:d,onClose:p,children:[n(`p`,{children:q(`link.choose`,{name:e.account})}),h&&h.agent!==e.account&&n(`p`,{class:`soft`,children:q(`link.replaces`,{name:h.agent})}),n($,{agent:e.account})]})}
function sr({onClose:e}){let t=d(null)
,r=()=>t.value=null
,{value:i}=t
;return i?i===`add`||i===`replace`?n(dr,{replaces:i===`replace`,onClose:r}):n(ei,{task:i,onClose:r}):n(ur,{onChoose:e=>t.value=e,onClose:e})}
function cr({password:e,second_factor:t,second_factor_required:n}){return e===`none`?[]:t?n?[`renew`,`replace`]:[`renew`,`replace`,`remove`]:[`add`]}
function lr({password:e,second_factor:t,recovery_codes:n}){return e===`none`?q(`factor.provider`):t?q(`factor.on`,{count:n}):q(`factor.off`)}
function ur({onChoose:e,onClose:t}){let{data:r,problem:i}=x(()=>f(`GET /v1/agents/me/account`,{}),``)
,{value:a}=r
;return n(C,{title:q(`factor.title`),error:i.value?m(i.value):``,onClose:t,children:[n(`p`,{role:`status`,children:a&&lr(a)}),a&&n(`div`,{class:`factor-tasks`,children:cr(a).map(t=>n(l,{primary:t===`add`,onClick:()=>e(t),children:q(`factor.${t}`)},t))})]},!a)}
function dr({replaces:e,onClose:r}){let{busy:a,error:o,run:s}=g(e=>e.code===`sign_in_failed`?t(`password.wrong`):J(e))
,c=d(null)
,l=async e=>{let t={agent:S.peek()?.agent??``,password:e}
;c.value={credentials:t,secret:await an(t)}
}
;return c.value?n(on,{Form:C,...c.value,replaces:e,onDone:r,onClose:r}):n(C,{title:q(`enroll.title`),action:q(`continue`),disabled:a.value,error:o.value,onSubmit:e=>void s(()=>l(Y(e,`password`))),onClose:r,children:[n(`p`,{children:q(`enroll.password`)}),n(i,{label:t(`password.current`),name:`password`,type:`password`,autocomplete:`current-password`,required:!0})]})}
function ei({task:e,onClose:t}){let{busy:r,error:i,run:a}=g(J)
,o=d(null)
,s=async n=>{if(e===`remove`)return f(`POST /v1/agents/me/second-factor/remove`,{body:n}).then(t);o.value=(await f(`POST /v1/agents/me/second-factor/recovery-codes`,{body:n})).recovery_codes
}
;return o.value?n(rn,{Form:C,codes:o.value,onDone:t}):n(C,{title:q(`factor.title`),action:q(`factor.${e}`),disabled:r.value,error:i.value,onSubmit:e=>void a(()=>s({code:Y(e,`code`)})),onClose:t,children:[n(`p`,{children:[q(`factor.${e}Explain`),` `,q(`code.enter`)]}),n(Z,{})]})}
function ti({step:e}){switch(e.kind){case`forgot`:return e.byEmail?n(nr,{}):n(rr,{});case`link`:return n(or,{link:e.link});case`code`:return n(ni,{credentials:e.credentials});case`temporary`:return n(er,{credentials:e.credentials,token:e.token});case`setup`:return n(on,{Form:X,credentials:e.credentials,onDone:t=>h(t,e.credentials.password),onClose:s})}}
function ni({credentials:{agent:e,password:t}}){let{busy:r,error:i,run:a}=g(J)
;return n(X,{title:q(`factor.title`),action:q(`code.verify`),disabled:r.value,error:i.value,onSubmit:n=>void a(()=>b(e,t,Y(n,`code`))),onClose:s,children:[n(`p`,{children:q(`code.enter`)}),n(Z,{}),n(`p`,{class:`soft`,children:q(`code.lost`)})]})}
export{dn as PasswordDialog,sr as SecondFactorDialog,ti as Step};
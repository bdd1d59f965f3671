import{Br as E,Fr as e,Gn as st,Hn as $,Ir as i,It as a,Jn as o,Un as s,Vn as c,Xr as l,Yn as u,Zn as d,Zr as f,at as p,br as m,dr as h,dt as g,ei as ee,er,ft as _,gr as ne,ht as re,it as v,ot as y,rt,ti as b,vt as x,yn as S,yt as C}from"./shared.js";import{t as w}from"./defineProperty.js";var T=(e=>(e[e.Border=-1]=`Border`,e[e.Data=0]=`Data`,e[e.Function=1]=`Function`,e[e.Position=2]=`Position`,e[e.Timing=3]=`Timing`,e[e.Alignment=4]=`Alignment`,e))(T||{})
,t=[0,1]
,D=[1,0]
,O=[2,3]
,k=[3,2]
,ae={L:t,M:D,Q:O,H:k}
,oe=/^\d*$/
,se=/^[A-Z0-9 $%*+./:-]*$/
,A=`0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ $%*+-./:`
,j=1
,M=40
,ce=3
,le=3
,N=40
,ue=10
,P=[[-1,7,10,15,20,26,18,20,24,30,18,20,24,26,30,22,24,28,30,28,28,28,28,30,30,26,28,30,30,30,30,30,30,30,30,30,30,30,30,30,30],[-1,10,16,26,18,24,16,18,22,22,26,30,22,22,24,24,28,28,26,26,26,26,28,28,28,28,28,28,28,28,28,28,28,28,28,28,28,28,28,28,28],[-1,13,22,18,26,18,24,18,22,20,24,28,26,24,20,30,24,28,28,26,30,28,30,30,30,30,28,30,30,30,30,30,30,30,30,30,30,30,30,30,30],[-1,17,28,22,16,22,28,26,26,24,28,24,28,22,24,24,30,28,28,26,28,30,24,30,30,30,30,30,30,30,30,30,30,30,30,30,30,30,30,30,30]]
,F=[[-1,1,1,1,1,1,2,2,2,2,4,4,4,4,4,6,6,6,6,7,8,8,9,9,10,12,12,12,13,14,15,16,17,18,19,19,20,21,22,24,25],[-1,1,1,1,2,2,4,4,4,5,5,5,8,9,9,10,10,11,13,14,16,17,17,18,20,21,23,25,26,28,29,31,33,35,37,38,40,43,45,47,49],[-1,1,1,2,2,4,4,6,6,8,8,8,10,12,16,12,17,16,18,21,20,23,23,25,27,29,34,34,35,38,40,43,45,48,51,53,56,59,62,65,68],[-1,1,1,2,4,4,4,5,6,8,8,11,11,16,16,18,16,19,21,25,25,25,34,30,32,35,37,40,42,45,48,51,54,57,60,63,66,70,74,77,81]]
,de=class{constructor(e,t,n,r){if(w(this,`size`,void 0),w(this,`mask`,void 0),w(this,`modules`,[]),w(this,`types`,[]),this.version=e,this.ecc=t,e<j||e>M)throw RangeError(`Version value out of range`);if(r<-1||r>7)throw RangeError(`Mask value out of range`);this.size=e*4+17;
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
;e<this.size;e++)this.setFunctionModule(6,e,e%2==0,T.Timing),this.setFunctionModule(e,6,e%2==0,T.Timing);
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
;e<=5;e++)this.setFunctionModule(8,e,L(r,e));
this.setFunctionModule(8,7,L(r,6)),this.setFunctionModule(8,8,L(r,7)),this.setFunctionModule(7,8,L(r,8));
for(let e=9
;e<15;e++)this.setFunctionModule(14-e,8,L(r,e));
for(let e=0
;e<8;e++)this.setFunctionModule(this.size-1-e,8,L(r,e));
for(let e=8
;e<15;e++)this.setFunctionModule(8,this.size-15+e,L(r,e));
this.setFunctionModule(8,this.size-8,!0)
}
drawVersion(){if(this.version<7)return;let e=this.version
;for(let t=0
;t<12;t++)e=e<<1^(e>>>11)*7973;
let t=this.version<<12|e
;for(let e=0
;e<18;e++){let n=L(t,e)
,r=this.size-11+e%3
,i=Math.floor(e/3)
;this.setFunctionModule(r,i,n),this.setFunctionModule(i,r,n)
}}
drawFinderPattern(e,t){for(let n=-4
;n<=4;n++)for(let r=-4
;r<=4;r++){let i=Math.max(Math.abs(r),Math.abs(n))
,a=e+r
,o=t+n
;a>=0&&a<this.size&&o>=0&&o<this.size&&this.setFunctionModule(a,o,i!==2&&i!==4,T.Position)
}}
drawAlignmentPattern(e,t){for(let n=-2
;n<=2;n++)for(let r=-2
;r<=2;r++)this.setFunctionModule(e+r,t+n,Math.max(Math.abs(r),Math.abs(n))!==1,T.Alignment)
}
setFunctionModule(e,t,n,r=T.Function){this.modules[t][e]=n,this.types[t][e]=r
}
addEccAndInterleave(e){let t=this.version
,n=this.ecc
;if(e.length!==W(t,n))throw RangeError(`Invalid argument`);let r=F[n[0]][t]
,i=P[n[0]][t]
,a=Math.floor(U(t)/8)
,o=r-a%r
,s=Math.floor(a/r)
,c=[]
,l=function(e){if(e<1||e>255)throw RangeError(`Degree out of range`);let t=[]
;for(let n=0
;n<e-1;n++)t.push(0);
t.push(1);
let n=1
;for(let r=0
;r<e;r++){for(let e=0
;e<t.length;e++)t[e]=G(t[e],n),e+1<t.length&&(t[e]^=t[e+1]);
n=G(n,2)
}return t}(i)
;for(let t=0
,n=0
;t<r;t++){let r=e.slice(n,n+s-i+(t<o?0:1))
;n+=r.length;
let a=it(r,l)
;t<o&&r.push(0),c.push(r.concat(a))
}let u=[]
;for(let e=0
;e<c[0].length;e++)c.forEach((t,n)=>{(e!==s-i||n>=o)&&u.push(t[e])
});
return u}
drawCodewords(e){if(e.length!==Math.floor(U(this.version)/8))throw RangeError(`Invalid argument`);let t=0
;for(let n=this.size-1
;n>=1;n-=2){n===6&&(n=5);
for(let r=0
;r<this.size;r++)for(let i=0
;i<2;i++){let a=n-i
,o=n+1&2?r:this.size-1-r
;!this.types[o][a]&&t<e.length*8&&(this.modules[o][a]=L(e[t>>>3],7-(t&7)),t++)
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
;a<this.size;a++)this.modules[t][a]===n?++r===5?e+=ce:r>5&&e++:(this.finderPenaltyAddHistory(r,i),n||(e+=this.finderPenaltyCountPatterns(i)*N),n=this.modules[t][a],r=1);
e+=this.finderPenaltyTerminateAndCount(n,r,i)*N
}for(let t=0
;t<this.size;t++){let n=!1
,r=0
,i=[0,0,0,0,0,0,0]
;for(let a=0
;a<this.size;a++)this.modules[a][t]===n?++r===5?e+=ce:r>5&&e++:(this.finderPenaltyAddHistory(r,i),n||(e+=this.finderPenaltyCountPatterns(i)*N),n=this.modules[a][t],r=1);
e+=this.finderPenaltyTerminateAndCount(n,r,i)*N
}for(let t=0
;t<this.size-1;t++)for(let n=0
;n<this.size-1;n++){let r=this.modules[t][n]
;r===this.modules[t][n+1]&&r===this.modules[t+1][n]&&r===this.modules[t+1][n+1]&&(e+=le)
}let t=0
;for(let e
 of this.modules)t=e.reduce((e,t)=>e+ +!!t,t);
let n=this.size*this.size
,r=Math.ceil(Math.abs(t*20-n*10)/n)-1
;return e+=r*ue}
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
;function I(e,t,n){if(t<0||t>31||e>>>t)throw RangeError(`Value out of range`);for(let r=t-1
;r>=0;r--)n.push(e>>>r&1)
}
function L(e,t){return!!(e>>>t&1)}
var R=class{constructor(e,t,n){if(this.mode=e,this.numChars=t,this.bitData=n,t<0)throw RangeError(`Invalid argument`);this.bitData=n.slice()
}
getData(){return this.bitData.slice()}
}
,et=[1,10,12,14]
,tt=[2,9,11,13]
,nt=[4,8,16,16]
;function z(e,t){return e[Math.floor((t+7)/17)+1]}
function B(e){let t=[]
;for(let n
 of e)I(n,8,t);
return new R(nt,e.length,t)}
function V(e){return oe.test(e)}
function H(e){return se.test(e)}
function ie(e,t){let n=0
;for(let r
 of e){let e=z(r.mode,t)
;if(r.numChars>=1<<e)return 1/0;n+=4+e+r.bitData.length
}return n}
function U(e){if(e<j||e>M)throw RangeError(`Version number out of range`);let t=(16*e+128)*e+64
;if(e>=2){let n=Math.floor(e/7)+2
;t-=(25*n-10)*n-55,e>=7&&(t-=36)
}return t}
function W(e,t){return Math.floor(U(e)/8)-P[t[0]][e]*F[t[0]][e]}
function it(e,t){let n=t.map(e=>0)
;for(let r
 of e){let e=r^n.shift()
;n.push(0),t.forEach((t,r)=>n[r]^=G(t,e))
}return n}
function G(e,t){if(e>>>8||t>>>8)throw RangeError(`Byte out of range`);let n=0
;for(let r=7
;r>=0;r--)n=n<<1^(n>>>7)*285,n^=(t>>>r&1)*e;
return n}
function at(e,t,n=1,r=40,i=-1,a=!0){if(!(j<=n&&n<=r&&r<=M)||i<-1||i>7)throw RangeError(`Invalid value`);let o
,s
;for(o=n;;o++){let n=W(o,t)*8
,i=ie(e,o)
;if(i<=n){s=i;
break}if(o>=r)throw RangeError(`Data too long`)}for(let e
 of[D,O,k])a&&s<=W(o,e)*8&&(t=e);
let c=[]
;for(let t
 of e){I(t.mode[0],4,c),I(t.numChars,z(t.mode,o),c);
for(let e
 of t.getData())c.push(e)
}let l=W(o,t)*8
;I(0,Math.min(4,l-c.length),c),I(0,(8-c.length%8)%8,c);
for(let e=236
;c.length<l;e^=253)I(e,8,c);
let u=Array.from({length:Math.ceil(c.length/8)},()=>0)
;return c.forEach((e,t)=>u[t>>>3]|=e<<7-(t&7)),new de(o,t,u,i)}
function ot(e,t=1){if(!t)return e;let{size:n}=e
,r=n+t*2
;e.size=r,e.data.forEach(e=>{for(let n=0
;n<t;n++)e.unshift(!1),e.push(!1)
});
for(let n=0
;n<t;n++)e.data.unshift(Array.from({length:r},e=>!1)),e.data.push(Array.from({length:r},e=>!1));
let i=T.Border
;e.types.forEach(e=>{for(let n=0
;n<t;n++)e.unshift(i),e.push(i)
});
for(let n=0
;n<t;n++)e.types.unshift(Array.from({length:r},e=>i)),e.types.push(Array.from({length:r},e=>i));
return e}
var n={back:`Back to sign-in`,continue:`Continue`,wait:{one:`Too many attempts. Try again in a minute.`,other:`Too many attempts. Try again in {count} minutes.`},"forgot.title":`Reset your password`,"forgot.explain":`We will email you a link to choose a new password.`,"forgot.send":`Send link`,"forgot.sentTitle":`Check your email`,"forgot.sent":`If this account exists and has an email address, a link is on its way. It works for one hour. If nothing arrives, ask an admin.`,"forgot.askAdmin":`Ask an admin to reset your password. This installation does not send reset emails.`,"link.checking":`Checking your link…`,"link.invalidTitle":`This link no longer works`,"link.invalid":`The link has expired or was already used. Sign in with your password, or ask for a new link.`,"link.welcome":`Welcome, {name}`,"link.choose":`Choose a password for {name}.`,"link.replaces":`This browser is signed in as {name}. All its tabs will switch to the other account.`,"code.label":`Code`,"code.enter":`Enter the code from your authenticator app, or a recovery code.`,"code.lost":`Lost both? An admin can reset two-step verification for you.`,"code.verify":`Verify`,"code.noKey":`The server cannot check codes from apps at the moment. Use a recovery code, or ask an admin.`,"code.wrong":`The code is incorrect or was already used. Try the next one.`,"factor.title":`Two-step verification`,"factor.off":`Two-step verification is off. With it, signing in also takes a code from an app on your phone.`,"factor.on":{one:`Two-step verification is on. You have 1 recovery code left.`,other:`Two-step verification is on. You have {count} recovery codes left.`},"factor.provider":`You sign in with your company account. Set up two-step verification there.`,"factor.required":`Your admin requires two-step verification.`,"factor.add":`Set up`,"factor.replace":`Replace app`,"factor.renew":`New recovery codes`,"factor.renewExplain":`Your current recovery codes will stop working.`,"factor.remove":`Turn off`,"factor.removeExplain":`Your password alone will be enough to sign in.`,"enroll.title":`Set up your authenticator app`,"enroll.password":`Confirm your password first. When you finish, your other devices are signed out.`,"enroll.scan":`Scan this with an authenticator app on your phone.`,"enroll.qr":`QR code for your authenticator app`,"enroll.manual":`Or type this key into the app:`,"enroll.code":`6-digit code from the app`,"enroll.current":`Code from your previous app, or a recovery code`,"recovery.title":`Save your recovery codes`,"recovery.explain":`If you lose your phone, each code replaces the app once. Keep them in a safe place; they are not shown again.`,"recovery.download":`Download`,"recovery.saved":`I have saved them`}
,ct={back:`Zurück zur Anmeldung`,continue:`Weiter`,wait:{one:`Zu viele Versuche. Bitte warten Sie eine Minute.`,other:`Zu viele Versuche. Bitte warten Sie {count} Minuten.`},"forgot.title":`Passwort zurücksetzen`,"forgot.explain":`Wir senden Ihnen per E-Mail einen Link, mit dem Sie ein neues Passwort wählen.`,"forgot.send":`Link senden`,"forgot.sentTitle":`Prüfen Sie Ihr Postfach`,"forgot.sent":`Wenn dieses Konto existiert und eine E-Mail-Adresse hat, ist ein Link unterwegs. Er gilt eine Stunde. Falls nichts ankommt, wenden Sie sich an einen Administrator.`,"forgot.askAdmin":`Bitten Sie einen Administrator, Ihr Passwort zurückzusetzen. Diese Installation versendet dafür keine E-Mails.`,"link.checking":`Ihr Link wird geprüft…`,"link.invalidTitle":`Dieser Link gilt nicht mehr`,"link.invalid":`Der Link ist abgelaufen oder wurde schon verwendet. Melden Sie sich mit Ihrem Passwort an oder fordern Sie einen neuen Link an.`,"link.welcome":`Willkommen, {name}`,"link.choose":`Wählen Sie ein Passwort für {name}.`,"link.replaces":`Dieser Browser ist als {name} angemeldet. Alle seine Tabs wechseln zum anderen Konto.`,"code.label":`Code`,"code.enter":`Geben Sie den Code aus Ihrer Authenticator-App oder einen Wiederherstellungscode ein.`,"code.lost":`Beides verloren? Ein Administrator kann die zweistufige Anmeldung zurücksetzen.`,"code.verify":`Bestätigen`,"code.noKey":`Der Server kann App-Codes zurzeit nicht prüfen. Nutzen Sie einen Wiederherstellungscode oder fragen Sie einen Administrator.`,"code.wrong":`Der Code ist falsch oder wurde schon verwendet. Versuchen Sie den nächsten.`,"factor.title":`Zweistufige Anmeldung`,"factor.off":`Die zweistufige Anmeldung ist aus. Mit ihr brauchen Sie zum Anmelden auch einen Code aus einer App auf Ihrem Telefon.`,"factor.on":{one:`Die zweistufige Anmeldung ist an. Sie haben noch 1 Wiederherstellungscode.`,other:`Die zweistufige Anmeldung ist an. Sie haben noch {count} Wiederherstellungscodes.`},"factor.provider":`Sie melden sich mit Ihrem Firmenkonto an. Richten Sie die zweistufige Anmeldung dort ein.`,"factor.required":`Ihr Admin verlangt die zweistufige Anmeldung.`,"factor.add":`Einrichten`,"factor.replace":`App ersetzen`,"factor.renew":`Neue Wiederherstellungscodes`,"factor.renewExplain":`Ihre bisherigen Wiederherstellungscodes werden ungültig.`,"factor.remove":`Ausschalten`,"factor.removeExplain":`Zum Anmelden genügt dann Ihr Passwort.`,"enroll.title":`Authenticator-App einrichten`,"enroll.password":`Bestätigen Sie zuerst Ihr Passwort. Nach der Einrichtung sind Ihre anderen Geräte abgemeldet.`,"enroll.scan":`Scannen Sie dies mit einer Authenticator-App auf Ihrem Telefon.`,"enroll.qr":`QR-Code für Ihre Authenticator-App`,"enroll.manual":`Oder geben Sie diesen Schlüssel in die App ein:`,"enroll.code":`6-stelliger Code aus der App`,"enroll.current":`Code aus der bisherigen App oder Wiederherstellungscode`,"recovery.title":`Wiederherstellungscodes sichern`,"recovery.explain":`Wenn Sie Ihr Telefon verlieren, ersetzt jeder Code die App einmal. Bewahren Sie sie sicher auf; sie werden nicht noch einmal angezeigt.`,"recovery.download":`Herunterladen`,"recovery.saved":`Ich habe sie gesichert`}
,K=e(n,{de:async()=>({default:ct})})
;function q(e){return e.code===`too_many_attempts`?K(`wait`,{count:Math.ceil((e.retry_ms||1)/6e4)}):e.code===`internal`&&e.field===`code`?K(`code.noKey`):e.code===`link_invalid`?K(`link.invalid`):e.code===`wrong_code`?K(`code.wrong`):y(e)}
var J=(e,t)=>String(e.get(t)??``)
;function Y({title:e,action:t,disabled:n,error:r,isFinal:i,onSubmit:a,onClose:o,children:s}){let c=l(null)
;return f(()=>{c.current?.querySelector(`input:not([hidden]), .button`)?.focus({preventScroll:!0})
},[e,t]),S(`form`,{ref:c,id:`sign-in`,onSubmit:e=>{e.preventDefault(),n||a?.(new FormData(e.currentTarget))
},children:[S(`h1`,{children:e}),s,S(g,{text:r}),t&&S(x,{type:`submit`,primary:!0,disabled:n,children:t}),!i&&S(x,{bare:!!t,onClick:o,children:K(`back`)})]})}
var X=({name:e=`code`,label:t=K(`code.label`)})=>S(C,{label:t,name:e,autocomplete:`one-time-code`,autocapitalize:`none`,spellcheck:!1,maxLength:64,required:!0})
;function lt({Form:e,codes:t,onDone:n}){let r=`data:text/plain;charset=utf-8,${encodeURIComponent(`${t.join(`\r
`)}\r
`)}`
;return S(e,{title:K(`recovery.title`),action:K(`recovery.saved`),isFinal:!0,onSubmit:n,onClose:n,children:[S(`p`,{children:K(`recovery.explain`)}),S(`ul`,{class:`recovery-codes`,children:t.map(e=>S(`li`,{children:e},e))}),S(x,{icon:a,onClick:()=>Object.assign(document.createElement(`a`),{href:r,download:`holdfast-recovery-codes.txt`}).click(),children:K(`recovery.download`)})]})}
var ut=e=>c(`POST /v1/sign-in/second-factor/secret`,{body:{...e,device:s()}})
;function dt({Form:e,credentials:t,secret:n,replaces:r,onDone:i,onClose:a}){let{busy:l,error:d,run:f}=v(q)
,p=E(n)
,m=E(null)
;ee(()=>{n||f(async()=>p.value=await ut(t))
},[]);
let h=async e=>{let n={code:J(e,`code`),current_code:J(e,`current`)||null}
,r={...t,...n,secret:p.peek()?.secret??``,device:s()}
,i=c(`POST /v1/sign-in/second-factor/enable`,{body:r})
;o.peek()&&await u(i.then(({signed_in:e})=>e)),m.value=await i
}
,{value:g}=m
;return g?S(lt,{Form:e,codes:g.recovery_codes,onDone:()=>i(g.signed_in)}):S(e,{title:K(`enroll.title`),action:p.value&&K(`code.verify`),disabled:l.value,error:d.value,onSubmit:e=>void f(()=>h(e)),onClose:a,children:[S(`p`,{children:[!o.value&&K(`factor.required`),` `,K(`enroll.scan`)]}),p.value&&S(b,{children:[S(en,{text:p.value.uri}),S(`p`,{class:`soft`,children:[K(`enroll.manual`),` `,S(`code`,{class:`setup-key`,children:p.value.secret.replace(/.{4}(?!$)/g,`$& `)})]}),S(C,{label:K(`enroll.code`),name:`code`,inputMode:`numeric`,autocomplete:`one-time-code`,maxLength:8,required:!0}),r&&S(X,{name:`current`,label:K(`enroll.current`)})]})]})}
function en({text:e}){let{data:t,size:n}=function(e,t){let{ecc:n=`L`,boostEcc:r=!1,minVersion:i=1,maxVersion:a=40,maskPattern:o=-1,border:s=1}=t||{}
,c=typeof e==`string`?e===``?[]:V(e)?[function(e){if(!V(e))throw RangeError(`String contains non-numeric characters`);let t=[]
;for(let n=0
;n<e.length;){let r=Math.min(e.length-n,3)
;I(Number.parseInt(e.substring(n,n+r),10),r*3+1,t),n+=r
}return new R(et,e.length,t)}(e)]:H(e)?[function(e){if(!H(e))throw RangeError(`String contains unencodable characters in alphanumeric mode`);let t=[]
,n=0
;for(;n+2<=e.length;n+=2){let r=A.indexOf(e.charAt(n))*45
;r+=A.indexOf(e.charAt(n+1)),I(r,11,t)
}return n<e.length&&I(A.indexOf(e.charAt(n)),6,t),new R(tt,e.length,t)}(e)]:[B(function(e){e=encodeURI(e);
let t=[]
;for(let n=0
;n<e.length;n++)e.charAt(n)===`%`?(t.push(Number.parseInt(e.substring(n+1,n+3),16)),n+=2):t.push(e.charCodeAt(n));
return t}(e))]:Array.isArray(e)?[B(e)]:void 0
;if(!c)throw Error(`uqr only supports encoding string and binary data, but got: ${typeof e}`);let l=at(c,ae[n],i,a,o,r)
,u=ot({version:l.version,maskPattern:l.mask,size:l.size,data:l.modules,types:l.types},s)
;return t?.invert&&(u.data=u.data.map(e=>e.map(e=>!e))),t?.onEncoded?.(u),u}(e,{border:4})
,r=t.flatMap((e,t)=>e.map((e,n)=>e?`M${n} ${t}h1v1h-1z`:``))
;return S(`svg`,{class:`qr-code`,viewBox:`0 0 ${n} ${n}`,"shape-rendering":`crispEdges`,role:`img`,"aria-label":K(`enroll.qr`),children:[S(`rect`,{width:n,height:n,fill:`#fff`}),S(`path`,{d:r.join(``),fill:`#000`})]})}
var Z=8
;function tn(e){return e.code===`wrong_password`?m(`password.wrong`):e.code===`no_password`?m(`password.none`):y(e)}
function nn(e){let t=J(e,`new`)
;return[...t].length<Z?m(`password.short`,{length:Z}):t===e.get(`again`)?``:m(`password.differs`)}
function rn(){let{busy:e,error:t,run:n}=v(tn)
;return{busy:e,error:t,submit:async(e,r,i)=>{let a={current:r,new:J(e,`new`)}
;return t.value=nn(e)||(a.new===r?m(`password.same`):``),!t.value&&n(()=>u(c(`POST /v1/agents/me/password`,{token:i,body:a})))}}}
var Q=({agent:e})=>S(b,{children:[S(`input`,{hidden:!0,readOnly:!0,name:`agent`,autocomplete:`username`,value:e}),S(C,{label:m(`password.new`),hint:m(`password.hint`,{length:Z}),name:`new`,type:`password`,autocomplete:`new-password`,required:!0}),S(C,{label:m(`password.again`),name:`again`,type:`password`,autocomplete:`new-password`,required:!0})]})
;function r({onClose:e}){let{busy:t,error:n,submit:r}=rn()
,i=E(!1)
,a=async e=>{await r(e,String(e.get(`current`)??``),o.peek()?.token??``)&&(i.value=!0)
}
;return S(_,{title:m(`password.change`),action:i.value?void 0:m(`password.save`),disabled:t.value,error:n.value,onSubmit:e=>void a(e),onClose:e,children:i.value?S(`p`,{role:`status`,children:m(`password.done`)}):S(b,{children:[S(C,{label:m(`password.current`),name:`current`,type:`password`,autocomplete:`current-password`,required:!0}),S(Q,{agent:o.value?.agent??``})]})},i.value)}
function an({credentials:e,token:t}){let{busy:n,error:r,submit:i}=rn()
;return S(Y,{title:m(`password.choose`),action:m(`password.save`),disabled:n.value,error:r.value,onSubmit:n=>void i(n,e.password,t),onClose:$,children:[S(`p`,{children:m(`password.temporary`)}),S(Q,{agent:e.agent})]})}
var on=[300,700,1500,3e3]
;function sn(){let{busy:e,error:t,run:n}=v()
,r=E(!1)
,i=async e=>{await c(`POST /v1/sign-in/forgot-password`,{body:{agent:e,language:re()}}),r.value=!0
}
;return S(Y,{title:K(r.value?`forgot.sentTitle`:`forgot.title`),action:r.value?void 0:K(`forgot.send`),disabled:e.value,error:t.value,onSubmit:e=>void n(()=>i(J(e,`agent`))),onClose:$,children:[S(`p`,{role:`status`,children:K(r.value?`forgot.sent`:`forgot.explain`)}),!r.value&&S(C,{label:m(`signIn.name`),name:`agent`,autocomplete:`username`,autocapitalize:`none`,spellcheck:!1,required:!0})]})}
var cn=()=>S(Y,{title:K(`forgot.title`),onClose:$,children:S(`p`,{children:K(`forgot.askAdmin`)})})
,ln=()=>history.replaceState(null,``,location.pathname)
;async function un(e,t){for(let n
 of on)try{return await d(e,t)}catch(e){if(!(e instanceof h))throw e;await ne(n)
}$()
}
function dn({link:e}){let{data:t,problem:n}=p(()=>c(`POST /v1/sign-in/link`,{body:e}),e.key)
,{busy:r,error:a,run:o}=v(q)
,s=async t=>{await c(`POST /v1/sign-in/link/password`,{body:{link:e,new:t}}),ln(),await un(e.account,t)
}
,l=e=>{a.value=nn(e),a.value||o(()=>s(J(e,`new`)))
}
,u=()=>{ln(),$()
}
,{value:d}=t
;if(!d)return S(Y,{title:n.value?K(`link.invalidTitle`):m(`password.choose`),onClose:u,children:S(`p`,{role:`status`,children:K(n.value?`link.invalid`:`link.checking`)})});let f=er()
;return S(Y,{title:d.invitation?K(`link.welcome`,{name:i(d.nick)}):K(`forgot.title`),action:m(`password.save`),disabled:r.value,error:a.value,onSubmit:l,onClose:u,children:[S(`p`,{children:K(`link.choose`,{name:e.account})}),f&&f.agent!==e.account&&S(`p`,{class:`soft`,children:K(`link.replaces`,{name:f.agent})}),S(Q,{agent:e.account})]})}
function te({onClose:e}){let t=E(null)
,n=()=>t.value=null
,{value:r}=t
;return r?r===`add`||r===`replace`?S(ir,{replaces:r===`replace`,onClose:n}):S(ar,{task:r,onClose:n}):S(rr,{onChoose:e=>t.value=e,onClose:e})}
function tr({password:e,second_factor:t,second_factor_required:n}){return e===`none`?[]:t?n?[`renew`,`replace`]:[`renew`,`replace`,`remove`]:[`add`]}
function nr({password:e,second_factor:t,recovery_codes:n}){return e===`none`?K(`factor.provider`):t?K(`factor.on`,{count:n}):K(`factor.off`)}
function rr({onChoose:e,onClose:t}){let{data:n,problem:r}=p(()=>c(`GET /v1/agents/me/account`,{}),``)
,{value:i}=n
;return S(_,{title:K(`factor.title`),error:r.value?rt(r.value):``,onClose:t,children:[S(`p`,{role:`status`,children:i&&nr(i)}),i&&S(`div`,{class:`factor-tasks`,children:tr(i).map(t=>S(x,{primary:t===`add`,onClick:()=>e(t),children:K(`factor.${t}`)},t))})]},!i)}
function ir({replaces:e,onClose:t}){let{busy:n,error:r,run:i}=v(e=>e.code===`sign_in_failed`?m(`password.wrong`):q(e))
,a=E(null)
,s=async e=>{let t={agent:o.peek()?.agent??``,password:e}
;a.value={credentials:t,secret:await ut(t)}
}
;return a.value?S(dt,{Form:_,...a.value,replaces:e,onDone:t,onClose:t}):S(_,{title:K(`enroll.title`),action:K(`continue`),disabled:n.value,error:r.value,onSubmit:e=>void i(()=>s(J(e,`password`))),onClose:t,children:[S(`p`,{children:K(`enroll.password`)}),S(C,{label:m(`password.current`),name:`password`,type:`password`,autocomplete:`current-password`,required:!0})]})}
function ar({task:e,onClose:t}){let{busy:n,error:r,run:i}=v(q)
,a=E(null)
,o=async n=>{if(e===`remove`)return c(`POST /v1/agents/me/second-factor/remove`,{body:n}).then(t);a.value=(await c(`POST /v1/agents/me/second-factor/recovery-codes`,{body:n})).recovery_codes
}
;return a.value?S(lt,{Form:_,codes:a.value,onDone:t}):S(_,{title:K(`factor.title`),action:K(`factor.${e}`),disabled:n.value,error:r.value,onSubmit:e=>void i(()=>o({code:J(e,`code`)})),onClose:t,children:[S(`p`,{children:[K(`factor.${e}Explain`),` `,K(`code.enter`)]}),S(X,{})]})}
function or({step:e}){switch(e.kind){case`forgot`:return e.byEmail?S(sn,{}):S(cn,{});case`link`:return S(dn,{link:e.link});case`code`:return S(sr,{credentials:e.credentials});case`temporary`:return S(an,{credentials:e.credentials,token:e.token});case`setup`:return S(dt,{Form:Y,credentials:e.credentials,onDone:t=>st(t,e.credentials.password),onClose:$})}}
function sr({credentials:{agent:e,password:t}}){let{busy:n,error:r,run:i}=v(q)
;return S(Y,{title:K(`factor.title`),action:K(`code.verify`),disabled:n.value,error:r.value,onSubmit:n=>void i(()=>d(e,t,J(n,`code`))),onClose:$,children:[S(`p`,{children:K(`code.enter`)}),S(X,{}),S(`p`,{class:`soft`,children:K(`code.lost`)})]})}
export{r as PasswordDialog,te as SecondFactorDialog,or as Step};
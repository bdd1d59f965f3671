function Q(e=crypto){return Array.from(e.getRandomValues(new Uint8Array(16)),e=>e.toString(16).padStart(2,`0`)).join(``)}
var t=e=>20+Math.random()*Math.min(4e3,100*2**e)
,n=e=>new Promise(t=>setTimeout(t,e))
;function r(e,t){for(let n
 of e)globalThis.addEventListener?.(n,t,!0);
return()=>{for(let n
 of e)globalThis.removeEventListener?.(n,t,!0)
}}
var i=class{constructor(){this.skew=0
}
sync(e){let t=Date.parse(e??``)+500-Date.now()
;Number.isNaN(t)||(this.skew=Math.abs(t)>2e3?t:0)
}
now(){return Date.now()+this.skew}
secondsUntil(e){return Math.max(0,Math.ceil((Date.parse(e)-this.now())/1e3))}
}
,a=e=>e===0||e===429||e>=500
,o=class extends Error{constructor(e,t,n){let r=t?.detail||t?.title
;super(r||(e?`the server returned HTTP ${e}`:`the server cannot be reached`)),this.status=e,this.details=t??{},this.code=t?.code,this.retryAfterMs=Number(n)>0?Number(n)*1e3:0
}
get retryable(){return a(this.status)}
}
,s=6e5
;function c(e,{path:t={},query:n={}}){let r=Object.entries(n).filter(([,e])=>(e??``)!==``).map(e=>e.map(e=>encodeURIComponent(e??``)).join(`=`)).join(`&`)
;return e.replace(/\{(\w+)\}/g,(e,n)=>encodeURIComponent(t[n]??``))+(r&&`?${r}`)}
var l=class{constructor(e){this.clock=new i,this.turn=0,this.uid=()=>Q(this.options.crypto),this.request=async(e,t={})=>{let{turn:n}=this
,{token:r,body:i,header:a,keepalive:s,signal:l,onProgress:u,timeoutMs:f=1e4}=t
,[p,m=``]=e.split(` `)
,h
,g
,_=new AbortController
,v=()=>_.abort()
,y=setTimeout(v,f)
,b=this.options.fetch??(u&&globalThis.XMLHttpRequest?d(e=>{clearTimeout(y),y=setTimeout(v,f),u?.(e)
}):fetch)
;l?.addEventListener(`abort`,v);
try{h=await b(this.url(c(m,t)),{method:p,headers:{...i===void 0?{}:{"Content-Type":`application/json`},...r?{Authorization:`Bearer ${r}`}:{},...a},body:t.file??JSON.stringify(i),signal:_.signal,keepalive:s}),g=await h.text()
}catch{throw new o(0)}finally{clearTimeout(y),l?.removeEventListener(`abort`,v),n===this.turn&&!(h&&h.status<500)&&(this.turn+=1)
}this.clock.sync(h.headers.get(`Date`));
let x=function(e){try{return e?JSON.parse(e):null}catch{return null}}(g)
;if(h.ok)return x;throw new o(h.status,x,h.headers.get(`Retry-After`))},this.call=this.request,this.options=e
}
url(e){let{urls:t}=this.options
;return t[this.turn%t.length]?.replace(/\/$/,``)+e}
upload(e,t,{onRetry:n,...r}){let i={...r,header:{"Content-Type":`application/octet-stream`},timeoutMs:s}
,a={id:this.uid(),...t().query}
;return f(()=>r.signal?.aborted?u():this.request(e,{...t(),...i,query:a}),e=>{if(e.code===`no_file_store`)throw e;n?.(e)
})}
}
;function u(){throw Object.assign(Error(`Holdfast: canceled`),{name:`AbortError`})}
var d=e=>(t,n)=>new Promise((r,i)=>{let a=new XMLHttpRequest
;a.open(n.method??``,t);
for(let e
 of Object.entries(n.headers??{}))a.setRequestHeader(...e);
n.signal?.addEventListener(`abort`,()=>a.abort()),a.upload.onprogress=({loaded:t})=>e(t),a.onerror=a.onabort=i,a.onload=()=>{let{status:e,responseText:t}=a
;r({status:e,ok:e<300,text:async()=>t,headers:{get:e=>a.getResponseHeader(e)}})
},a.send(n.body)
})
;async function f(e,r=()=>{}){for(let i=0
;;i+=1)try{return await e()}catch(e){if(!(e instanceof o)||!e.retryable)throw e;r(e),await n(Math.max(e.retryAfterMs,t(i)))
}}
var p=[1e3,2e3,2e3]
;function m(e,t=()=>{}){let n=0
;return()=>{let r
;return new Promise((i,a)=>{let s=()=>{let e=p[n]
;e&&(r=setTimeout(c,e*(1+Math.random()/4)))
}
,c=()=>{n+=1,t(),e().then(i,e=>{e instanceof o&&e.retryable||a(e)
}),s()
}
;e().then(i,a),s()
}).finally(()=>clearTimeout(r))}}
var h=200
,g=4e3
,_=4
,v=4
,y=5e3
,b=class{constructor(e){this.responseTime=0,this.backoff=1,this.refilledAt=0,this.silentSince=0,this.unanswered=0,this.timedWrite=null,this.probe=null,this.jitter=1+e/4
}
get delay(){return Math.min(g,Math.max(h,_*this.responseTime)*this.backoff)*this.jitter}
connected(e,t){this.measure(e,t),this.silentSince=t,this.unanswered=0,this.timedWrite=this.probe=null
}
written(e){this.unanswered===0&&(this.silentSince=this.timedWrite=e),this.unanswered+=1
}
received(e,t){let n=e.pong?this.probe:null
;this.silentSince=t,this.probe=null,(n||e.ack||e.refused)&&(this.measure(n?n.sentAt:this.timedWrite,t),this.unanswered=n?0:Math.max(0,this.unanswered-1),this.timedWrite=null,this.backoff=1)
}
dueAt(e){return this.probe?.nextAt??this.silentSince+(this.unanswered?this.delay:e)}
poll(e,t){let{probe:n,delay:r}=this
;return t<this.dueAt(e)?null:n?(n.nextAt=t+r,n.tries+=1,this.backoff*=2,n.tries>v?`lost`:this.spend(t)?`second`:null):(this.probe={sentAt:t,nextAt:t+r,tries:0},`ping`)}
spend(e){let t=Math.max(this.refilledAt,e)
;return t-e>3*y?!1:(this.refilledAt=t+y,!0)}
measure(e,t){e!==null&&(this.responseTime+=(Math.min(g,t-e)-this.responseTime)/4)
}
}
,x={visible:1500,hidden:25e3}
,S={after:15e3,shortest:500,spread:2500}
,C=1
,w=class{constructor(e){this.lastReceivedAt=0,this.watchdog=new b(Math.random()),this.socket=null,this.standby=null,this.opened=!1,this.stopped=!1,this.attempt=0,this.lastActiveAt=Date.now(),this.retryTimer=null,this.options=e
}
start(){this.stopListening=r([`online`,`visibilitychange`],()=>this.isActive&&this.probe()),this.connect()
}
stop(){this.stopListening?.(),this.retryTimer&&clearTimeout(this.retryTimer),this.retryTimer=null,this.stopped=!0,this.closeSocket()
}
get open(){return this.socket?.readyState===C&&this.opened}
send(e){return e.op!==`ping`&&(this.lastActiveAt=Date.now()),this.open?(this.socket?.send(JSON.stringify(e)),`id`in e&&(this.watchdog.written(performance.now()),this.schedule()),!0):(this.retryTimer&&this.connect(),!1)}
probe(){this.retryTimer?this.connect():this.opened&&this.check(0)
}
reconnect(){this.socket&&this.drop()
}
move(){this.socket&&this.migrate(this.socket,0)
}
get isActive(){return this.options.network.isActive??!globalThis.document?.hidden}
get pingAfter(){return this.isActive?this.options.pingAfterMs??x.visible:x.hidden}
schedule(){clearTimeout(this.timer),this.opened&&(this.timer=setTimeout(()=>this.check(this.pingAfter),this.watchdog.dueAt(this.pingAfter)-performance.now()))
}
check(e){let t=this.watchdog.poll(e,performance.now())
;t===`ping`&&this.send({op:`ping`}),t===`lost`&&this.drop(),t===`second`&&(this.closeStandby(),this.options.network.turn+=1,this.standby=this.createSocket()),this.schedule()
}
createSocket(){let e=performance.now()
,{token:t,network:n,path:r}=this.options
,i=n.url(`/${r()}`).replace(/^http/,`ws`)
,a=[`holdfast.v1`,`bearer.${typeof t==`string`?t:t()}`]
,o=new(n.options.WebSocket??WebSocket)(i,a)
;return o.onerror=()=>{},o.onopen=()=>this.onOpen(o,e),o}
connect(){this.retryTimer&&clearTimeout(this.retryTimer),this.retryTimer=null,this.socket=this.createSocket(),this.socket.onclose=({code:e})=>void this.drop(e);
let e=Math.min(8e3,1e3*2**Math.max(0,this.attempt-1))
;this.timer=setTimeout(()=>void this.drop(),e)
}
receive(e,t){this.lastReceivedAt=Date.now(),this.watchdog.received(t,performance.now()),this.closeStandby(),this.schedule(),!t.pong&&!(`board`in t)&&(this.lastActiveAt=this.lastReceivedAt),t.resume?this.migrate(e,Date.now()+t.resume.within_ms/2):this.options.onFrame(t)
}
migrate(e,t){this.socket===e&&(this.options.busy()&&Date.now()<t?setTimeout(()=>this.migrate(e,t),20):(this.closeSocket(),this.options.network.turn+=1,this.options.onDisconnect(),this.connect()))
}
onOpen(e,t){e===this.standby&&(this.standby=null,this.closeSocket(),this.options.onDisconnect()),this.socket=e,e.onmessage=({data:t})=>this.receive(e,JSON.parse(t)),e.onclose=({code:e})=>void this.drop(e),this.attempt=0,this.lastReceivedAt=Date.now(),this.opened=!0,this.watchdog.connected(t,performance.now()),this.schedule(),this.options.onConnect()
}
closeStandby(){this.standby?.close(),this.standby=null
}
closeSocket(){clearTimeout(this.timer),this.closeStandby();
let e=this.socket
;this.socket=null,this.opened=!1,e&&(e.onopen=e.onmessage=e.onclose=null,e.close())
}
idleDelay(){return this.attempt===1&&Date.now()-this.lastActiveAt>S.after?S.shortest+Math.random()*S.spread:0}
async drop(e){let n=this.opened
,r=n&&this.options.busy()&&this.watchdog.spend(performance.now())
;if(this.closeSocket(),n&&this.options.onDisconnect(),e===4001||e===4002)return this.stop(),this.options.onEnd(e);this.attempt+=1,this.options.network.turn+=1,!await(this.options.onLost?.(this.attempt)??!0)||this.stopped||this.socket||this.retryTimer||(r?this.connect():this.retryTimer=setTimeout(()=>this.connect(),t(this.attempt)+this.idleDelay()))
}
}
,ee=3e3
,T=e=>`${e.seq} ${e.at} ${e.type}`
,E=0
,te=class{constructor(e){this.seq=0,this.live=!1,this.inFlight=null,this.fingerprints=new Map,this.unverified=!1,this.verifyFailed=!1,this.isDisposed=!1,this.options=e;
let{name:t,store:n}=e
;this.knownSeq=n.get(`${t}.seq`)??0;
let r=n.keys(`${t}.out.`).map(e=>n.get(e))
;this.outbox=r.filter(e=>!!e?.frame).sort((e,t)=>e.n-t.n)
}
get from(){return this.verifyFailed?this.seq:Math.max(0,this.seq-1)}
resume(){let{from:e}=this
;return this.unverified=this.seq>0&&!this.verifyFailed,this.verifyFailed=!1,e}
matchesHistory(e){return e.seq>this.seq?!this.unverified:(e.seq===this.seq&&(this.unverified=!1),this.fingerprints.get(e.seq)===T(e))}
accept(e){if(e.seq<=this.seq||this.isDisposed)return;this.seq=e.seq,this.fingerprints.set(e.seq,T(e)),this.seq>this.knownSeq&&(this.knownSeq=this.seq,this.options.store.set(`${this.options.name}.seq`,this.knownSeq));
let t=this.outbox.find(t=>t.seq===e.seq||e.id&&t.frame.id===e.id)
;this.options.onEvent(e),t&&this.remove(t)
}
get shown(){return this.options.store.get(`${this.options.name}.shown`)??0}
set shown(e){this.isDisposed||this.options.store.set(`${this.options.name}.shown`,e)
}
post(e){let t={...e,id:e.id??(this.options.uid??Q)()}
;(e.op===`send`||e.op===`notice`)&&(t.after=Math.min(t.after??1/0,this.knownSeq));
let n={n:E=Math.max(E+1,Date.now()*1e3),at:new Date().toISOString(),frame:t,state:`sending`}
;return this.outbox.push(n),this.persist(n),this.changed(),this.live||this.options.onOffline?.(),t.id}
connected(){this.live=!0,clearTimeout(this.verifyTimer),this.verifyTimer=setTimeout(()=>{this.unverified&&(this.verifyFailed=!0,this.options.onUnverified())
},ee),this.sendNext()
}
get busy(){return this.live&&this.inFlight!==null}
disconnected(){this.live=!1,this.inFlight=null
}
acknowledge({id:e,seq:t}){this.clearInFlight(e);
let n=this.outbox.find(t=>t.frame.id===e)
;n&&(n.state=`sent`,t!==void 0&&(n.seq=t),this.unpersist(n),n.frame.op!==`send`||t&&t<=this.seq)&&this.remove(n),this.changed()
}
reject(e){if(e.code===`rewound`)return this.rewind();let{id:t=``,status:n=0,code:r,retry_ms:i=0}=e
;this.clearInFlight(t);
let o=this.outbox.find(e=>e.frame.id===t)
;if(!o||o.state===`sent`)return this.changed();a(n)||r===`unknown`?setTimeout(()=>this.sendNext(),Math.max(i,500+Math.random()*500)):(o.state=`refused`,o.refusal=e,o.frame.text?this.persist(o):this.unpersist(o),this.changed())
}
end(){for(let{frame:e,state:t}
of this.outbox)e.op===`send`&&t===`sending`&&this.reject({id:e.id,status:410,code:`session_closed`})
}
rewind(){this.disconnected(),this.seq=0,this.knownSeq=0,this.unverified=!1,this.fingerprints.clear();
for(let e
 of[`seq`,`shown`])this.options.store.remove(`${this.options.name}.${e}`);
for(let e
 of this.outbox.filter(e=>e.state!==`refused`))e.state=`sending`,e.frame.after&&(e.frame.after=0),this.persist(e);
this.options.onRewind()
}
remove(e){this.clearInFlight(e.frame.id),this.unpersist(e),this.outbox=this.outbox.filter(t=>t.n!==e.n),this.changed()
}
dispose(){let{name:e,store:t}=this.options
;this.disconnected(),clearTimeout(this.verifyTimer),this.isDisposed=!0,t.clear(`${e}.`)
}
sendNext(){if(!this.live||this.inFlight)return;let e=this.outbox.find(e=>e.state===`sending`)
;if(!e)return;this.inFlight=e.frame.id,e.tried||(e.tried=!0,this.persist(e));
let t=()=>this.inFlight===e.frame.id&&this.options.transmit(e.frame)
,{settled:n}=this.options.store
;n?n.then(t):t()
}
clearInFlight(e){this.inFlight===e&&(this.inFlight=null)
}
persist(e){this.isDisposed||this.options.store.set(`${this.options.name}.out.${e.n}`,e)
}
unpersist(e){this.options.store.remove(`${this.options.name}.out.${e.n}`)
}
changed(){this.options.onOutbox(this.outbox),this.sendNext()
}
}
,D={send:`POST /v1/sessions/{session}/messages`,notice:`POST /v1/sessions/{session}/notices`,typing:`POST /v1/sessions/{session}/typing`,data:`POST /v1/sessions/{session}/data`,leave:`POST /v1/sessions/{session}/leave`,close:`POST /v1/sessions/{session}/close`}
,O={waitSeconds:5,timeoutMs:8e3}
,k=class{constructor(e){this.polling=!1,this.pollLoop=0,this.stopped=!1,this.wasBackground=!1;
let{thread:t,onState:n,onEnd:r}=e
;this.options=e,this.socket=new w({path:()=>(this.wasBackground=this.isBackground,`v1/sessions/${e.session}/ws?from=${t.from}${this.wasBackground?`&background=true`:``}`),token:e.token,network:e.network,onFrame:e=>this.receive(e),onConnect:()=>{this.polling=!1,t.resume(),n(`connected`),t.connected()
},onDisconnect:()=>{t.disconnected(),this.hasMoved||n(`reconnecting`)
},onEnd:e=>r(e===4001?`token`:`over`),onLost:e=>this.onLost(e),busy:()=>t.busy})
}
start(){this.options.onState(`connecting`),this.socket.start()
}
stop(){this.stopped=!0,this.polling=!1,this.socket.stop(),this.options.thread.disconnected()
}
reconnect(){this.polling?this.options.thread.connected():this.socket.reconnect()
}
probe(){this.socket.probe()
}
checkBackground(){this.hasMoved&&!this.polling&&this.socket.move()
}
get isBackground(){return!!this.options.network.options.isBackground?.()}
get hasMoved(){return this.isBackground!==this.wasBackground}
transmit(e){this.polling?this.post(e):this.socket.send(e)
}
receive(e){e.typing?this.options.onTyping(e.typing):function(e,t){if(t.event&&!e.matchesHistory(t.event))e.rewind();
else if(t.event)e.accept(t.event);
else if(t.ack)e.acknowledge(t.ack);
else if(t.refused)e.reject(t.refused);
else return!1;return!0}(this.options.thread,e)
}
async onLost(e){if(this.polling)return n(3e4).then(()=>!0);if(this.options.onState(`reconnecting`),e<3||e%3!=0)return!0;try{await this.fetch(0)
}catch(e){return!this.stopIfFatal(e)}return this.stopped||this.poll(),!0}
stopIfFatal(e){return!(e instanceof o)||![401,403,404,410].includes(e.status)?!1:(this.stop(),this.options.onEnd(e.status===410?`over`:`token`),!0)}
async fetch(e){let{session:t,thread:n,token:r,network:i}=this.options
,a={from:n.seq,wait:e,limit:500,background:this.isBackground||void 0}
,o={token:r(),path:{session:t},query:a,timeoutMs:e?O.timeoutMs:void 0}
,s=()=>i.call(`GET /v1/sessions/{session}/events`,o)
,c=await(e?s:m(s,()=>i.turn++))().catch(e=>{throw e.code===`rewound`&&n.rewind(),e})
;for(let e
 of c.events)n.accept(e)
}
async poll(){let{thread:e,onState:r}=this.options
,i=++this.pollLoop
;this.polling=!0,r(`connected`),e.connected();
for(let e=0
;this.polling&&!this.stopped&&i===this.pollLoop;){try{await this.fetch(e?0:O.waitSeconds),e=0
}catch(a){if(this.stopIfFatal(a)||i!==this.pollLoop)return;e+=1,r(`reconnecting`),await n(t(e))
}e===0&&this.polling&&r(`connected`)
}}
async post(e,t=!1){let{session:n,thread:r,token:i}=this.options
,{op:a,...s}=e
,{id:c}=s
,{watchdog:l}=this.socket
,u=performance.now()
,d=()=>this.polling&&r.outbox.some(e=>e.frame.id===c&&e.state===`sending`)
,f=setTimeout(()=>!t&&d()&&l.spend(performance.now())&&this.post(e,!0),2*l.delay)
;try{let e=await this.options.network.request(D[a]??``,{token:i(),path:{session:n},body:s})
;l.measure(u,performance.now()),t&&d()&&this.poll(),c&&r.acknowledge({...e,id:c})
}catch(e){if(!c||t||!(e instanceof o))return;let{status:n,code:i,message:a,retryAfterMs:s}=e
;r.reject({...e.details,id:c,status:n,code:i,detail:a,retry_ms:s})
}finally{clearTimeout(f)
}}
}
,A=e=>e.type===`message`||e.type===`notice`&&e.kind===`file`
;function j(e){let t=new Map(e.map(e=>[e.seq,e]))
;for(let n
 of e){let e=n.type===`message_edited`&&t.get(n.of)
;e&&e.type===`message`&&t.set(n.of,{...e,text:n.text}),n.type===`message_deleted`&&(t.delete(n.seq),t.set(n.of,{...n,seq:n.of,at:t.get(n.of)?.at??n.at}))
}return[...t.values()].sort((e,t)=>e.seq-t.seq)}
var M=3e3
,ne=6e4
,re=50
,N=({reply:e,async:t})=>!!(e?.deferred||e?.parked||t&&e?.opens_at)
,P=class{constructor(e,t){this.isQueued=!1,this.status=null,this.generation=0,this.load=e,this.onChange=t
}
follow(e){if(e.type===`joined`&&e.party.role===`agent`)return this.over();e.type===`queued`&&(this.isQueued=!0);
let t=e.type===`data`?Object.keys(e.set??{}):[]
,n=this.status?.reply
,r=e.type===`message`&&(n?.needs_message||this.isQueued&&n?.deferred)
;(t.includes(`system.deferred`)||t.includes(`customer.email`)||r||e.type===`queued`||e.type===`left`)&&this.schedule(re)
}
over(){this.cancel(),this.isQueued=!1,this.status=null
}
cancel(){this.generation+=1,clearTimeout(this.timer)
}
schedule(e){this.cancel(),this.timer=setTimeout(()=>void this.read(),e)
}
async read(){let{generation:e}=this
,t=await this.load().catch(()=>null)
;if(e!==this.generation||(t&&t.state!==`online`?this.over():t&&(this.status=t),this.onChange(),e!==this.generation))return;let n=t&&N(t)
;(!t||n||this.isQueued)&&this.schedule((n?ne:M)+Math.random()*1e3)
}
}
,F=30
,ie=8e3
,ae=class{constructor(e){this.ownParties=new Set,this.eventList=[],this.partyMap=new Map,this.answerMap=new Map,this.readUpTo=0,this.markedRead=0,this.storedRead=0,this.typingMap=new Map,this.flushedAt=-30,this.typingTimers=new Map;
let{session:t,store:n,transmit:r,reconnect:i,probe:a}=e
;this.options=e,this.session=t,this.thread=new te({name:`session.${t}`,store:n,transmit:r,uid:e.uid,onEvent:e=>this.apply(e),onOutbox:()=>this.scheduleFlush(),onRewind:()=>{this.clear(),i()
},onUnverified:i,...a&&{onOffline:a}})
}
isMine(e){return e!==void 0&&this.ownParties.has(e)}
party(e){return e===void 0?void 0:this.partyMap.get(e)}
setTyping({party:e,on:t,preview:n=``}){clearTimeout(this.typingTimers.get(e)),this.typingTimers.delete(e);
let r=new Map(this.typingMap)
;r.delete(e),t&&!this.ownParties.has(e)&&(r.set(e,n),this.typingTimers.set(e,setTimeout(()=>this.setTyping({party:e,on:!1}),ie))),(r.size||this.typingMap.size)&&(this.typingMap=r,this.scheduleFlush())
}
sendReceipt(e){e<=this.markedRead||!this.thread.live||(this.markedRead=e,this.thread.post({op:`notice`,kind:`read`,seq:e}))
}
dispose(){clearTimeout(this.flushTimer);
for(let e
 of this.typingTimers.values())clearTimeout(e);
this.thread.dispose()
}
redact({of:e,ranges:t,field:n}){this.eventList=this.eventList.map(r=>{if(r.seq!==e)return r;let{content:i,answer:a,...o}=r
,s=n===`text`?r:o
,c=n??`text`
;return this.answerMap=new Map([...this.answerMap].filter(([,e])=>e!==a)),{...s,[c]:s[c]&&((e,t)=>[...e].map((e,n)=>!t[0]||t.some(({start:e,end:t})=>n>=e&&n<t)?`*`:e).join(``))(s[c],t)}})
}
apply(e){e.type===`message_redacted`&&this.redact(e),e.type===`joined`&&this.addParty(e.party),e.type===`notice`&&this.applyNotice(e),e.type===`message`&&e.answer&&(this.answerMap=new Map(this.answerMap).set(e.answer.to,e.answer)),this.eventList.push(e),this.options.onEvent?.(e),A(e)&&e.by!==void 0&&this.setTyping({party:e.by,on:!1}),(e.type===`left`||e.type===`away`)&&this.setTyping({party:e.party,on:!1}),this.scheduleFlush()
}
addParty(e){this.partyMap=new Map(this.partyMap).set(e.party,e),this.options.isMe(e)&&this.ownParties.add(e.party)
}
applyNotice(e){let t=this.party(e.by)
;e.kind===`nick`&&t&&e.nick&&(this.partyMap=new Map(this.partyMap).set(t.party,{...t,nick:e.nick})),e.kind===`read`&&e.read&&(this.isMine(e.by)?this.storedRead=Math.max(this.storedRead,e.read):this.readUpTo=Math.max(this.readUpTo,e.read),this.markedRead=Math.max(this.markedRead,this.storedRead))
}
clear(){this.eventList=[],this.partyMap=new Map,this.ownParties.clear(),this.answerMap=new Map,this.readUpTo=0,this.markedRead=this.storedRead=0,this.flush()
}
scheduleFlush(){if(this.flushTimer!==void 0)return;let e=performance.now()-this.flushedAt
;e>=F?this.flush():this.flushTimer=setTimeout(()=>this.flush(),F-e)
}
flush(){clearTimeout(this.flushTimer),this.flushTimer=void 0,this.flushedAt=performance.now(),this.options.onChange()
}
}
,I=(e,t)=>e.by!==t&&(A(e)||e.type===`notice`&&e.kind===`url`)
;function L(e,t,n,r){let i=t.find(e=>e.type===`closed`)
,a=[]
;for(let o
 of t){let t=o.type===`left`&&o.party===n&&o.reason===`own`
,s=(r.get(o.by??0)?.role??`flow`)===`flow`
,c=i&&s&&o.at>=i.at
;t||o.by===n&&(A(o)||o===i)?a=[]:o.seq>e&&I(o,n)&&!c&&a.push(o)
}return a}
var R=36e5
,z=24*R
,B=300
,V=2e3
,H=6e4
;function U(e,t){return e.add(t),()=>void e.delete(t)}
var W=class{constructor(e,t){this.listeners=new Set,this.eventListeners=new Set,this.connectionState=`connecting`,this.ended=``,this.step=``,this.questionSeq=0,this.eventCount=-1,this.isStopped=!1,this.settledSeq=0,this.lateReceiptSeq=0,this.deviceRequests=Promise.resolve(),this.getSnapshot=()=>this.state,this.subscribe=e=>U(this.listeners,e),this.publish=()=>{let{transcript:e,ended:t,step:n}=this
,{status:r,isQueued:i}=this.queue
,a=this.eventCount===e.eventList.length?this.state.events:j(e.eventList)
,o=a.find(e=>e.seq===this.questionSeq)
;this.eventCount=e.eventList.length,this.state={events:a,parties:e.partyMap,outbox:e.thread.outbox.map(e=>({...e})),typists:e.typingMap,answers:e.answerMap,read:e.readUpTo,unread:this.findUnread(a),queue:i?{...r?.queue}:null,status:r,question:o?.type===`message`&&(n||!t)?o:null,step:n,connection:t||this.isStopped?`ended`:this.connectionState,ended:t,storageFailed:this.client.store.hasFailed},G(this.listeners,void 0)
};
let{session:n,party:r}=t
,{network:i,store:a}=e
;this.session=n,this.party=r,this.client=e,this.visit=t,this.queue=new P(()=>e.call(`GET /v1/sessions/{session}`,this.access),this.publish),this.transcript=new ae({session:n,store:a,uid:i.uid,isMe:e=>e.party===r,transmit:e=>this.connection.transmit(e),reconnect:()=>this.connection.reconnect(),probe:()=>this.connection.probe(),onEvent:e=>this.apply(e),onChange:this.publish}),this.connection=new k({session:n,network:i,token:()=>t.token,thread:this.transcript.thread,onTyping:e=>this.transcript.setTyping(e),onState:e=>{this.connectionState=e,e===`connected`&&this.settle(),this.publish()
},onEnd:e=>{this.step=``,this.ended||=e,e===`over`&&this.transcript.thread.end(),this.stop(),e===`over`&&this.pollReceipts(V)
}}),a.onFailure=this.publish,this.connection.start(),this.renewalTimer=setInterval(()=>this.renewToken(),R),this.renewToken()
}
onEvent(e){return U(this.eventListeners,e)}
get access(){return{token:this.visit.token,path:{session:this.session}}}
send(e,t){let{thread:n}=this.transcript
,r=n.post({op:`send`,text:e,...t})
;return this.isStopped&&(this.ended===`over`||this.ended===`reset`)&&n.end(),r}
answer(e,t){return this.send(e,{answer:t})}
discard(e){this.transcript.thread.remove(e)
}
setData(e){this.transcript.thread.post({op:`data`,set:e})
}
upload(e,t,n={}){return this.client.network.upload(`POST /v1/sessions/{session}/files`,()=>({...this.access,file:e,query:{name:t}}),{...n,onRetry:e=>{if(this.isStopped)throw e;n.onRetry?.(e)
}})}
async fileUrl(e){let t={token:this.visit.token,path:{session:this.session,seq:e}}
,{url:n}=await f(()=>this.client.call(`GET /v1/sessions/{session}/files/{seq}`,t))
;return this.client.network.url(n)}
typing(e,t){this.transcript.thread.live&&this.connection.transmit({op:`typing`,on:e,...e?{preview:t}:{}})
}
markRead(){let{thread:e,eventList:t}=this.transcript
,n=t.filter(e=>I(e,this.party)).pop()?.seq??0
;n>e.shown&&(e.shown=n),this.sendReceipt(n),this.recount()
}
checkBackground(){this.connection.checkBackground()
}
recount(){this.findUnread(this.state.events)!==this.state.unread&&this.publish()
}
registerDevice(e,t=this.visit.device??this.client.network.uid()){let n={token:this.visit.token,path:{session:this.session,device:t}}
;this.client.update(this.visit,{device:t});
let r=()=>this.client.call(`DELETE /v1/sessions/{session}/push/{device}`,n)
,i=()=>this.client.stored?.session===this.session||!this.isStopped
,a=()=>f(async()=>{e&&i()&&await this.client.call(`PUT /v1/sessions/{session}/push/{device}`,{...n,body:e}),e&&i()||await r()
})
;return this.deviceRequests=this.deviceRequests.then(a,a),this.deviceRequests}
leave(e){this.transcript.thread.post({op:`leave`,then:e})
}
close(){this.transcript.thread.post({op:`close`})
}
async reopen(){let{client:e}=this
;return e.open(this.visit,await e.retry(()=>e.call(`POST /v1/sessions/{session}/reopen`,this.access)))}
async followUp(){let{client:e}=this
,t=e.watch()
,n=await e.call(`POST /v1/sessions/{session}/follow-up`,this.access)
;return n&&t()?e.open(this.visit,n):null}
forget(){this.client.forget(this.visit),this.transcript.dispose()
}
stop(){this.isStopped=!0,clearInterval(this.renewalTimer),clearTimeout(this.receiptTimer),this.receiptTimer=void 0,this.connection.stop(),this.queue.over(),this.publish()
}
clear(){this.ended=`reset`,this.visit.token=this.step=``,this.transcript.dispose(),this.transcript.thread.outbox=[],this.transcript.clear()
}
apply(e){this.transcript.eventList.length===1&&(this.ended=this.step=``,this.settledSeq=0),this.settle(),e.type===`flow`&&(this.step=e.state===`begun`?e.step:``),(e.type===`closed`||e.type===`left`&&e.party===this.party)&&(this.ended=`over`),e.type===`message`&&e.content&&!/link|media/.test(e.content.type)&&(this.questionSeq=e.seq),e.type===`message`&&e.by===this.party&&(this.questionSeq=0),this.ended||this.isStopped?this.queue.over():this.queue.follow(e),e.type===`joined`&&this.publish(),G(this.eventListeners,e)
}
settle(){clearTimeout(this.settleTimer),this.settleTimer=setTimeout(()=>{let{seq:e,shown:t}=this.transcript.thread
;this.settledSeq=e,t<=e&&this.sendReceipt(t),this.recount()
},B)
}
sendReceipt(e){let{transcript:t,party:n}=this
;if(this.ended||t.sendReceipt(e),this.ended!==`over`)return;let[r]=L(Math.max(this.lateReceiptSeq,t.storedRead),j(t.eventList),n,t.partyMap)
;if(!r||r.seq>e)return;this.lateReceiptSeq=e;
let i={...this.access,body:{id:`read-${e}`,kind:`read`,seq:e},keepalive:!0}
;this.client.call(`POST /v1/sessions/{session}/notices`,i).catch(()=>this.lateReceiptSeq=0)
}
pollReceipts(e){this.receiptTimer=setTimeout(async()=>{this.state.unread.length&&(globalThis.document?.hidden||await this.connection.fetch(0).catch(()=>{}),this.receiptTimer&&this.pollReceipts(Math.min(1.2*e,H)))
},e),Object(this.receiptTimer).unref?.()
}
findUnread(e){let{markedRead:t,thread:n,partyMap:r}=this.transcript
,i=L(Math.max(t,n.shown),e,this.party,r).filter(({seq:e})=>e<=this.settledSeq)
,a=this.state?.unread
;return a?.length===i.length&&i.every((e,t)=>e===a[t])?a:i}
async renewToken(){let{issued:e=0,expires_at:t}=this.visit
;if(Date.now()<Math.min(e+z,Date.parse(t)-z))return;let n=await this.client.call(`POST /v1/sessions/{session}/token`,this.access).catch(()=>null)
;n&&this.visit.token&&this.client.update(this.visit,{...n,issued:Date.now()})
}
}
;function G(e,t){for(let n
 of e)queueMicrotask(()=>e.has(n)&&n(t))
}
var K=(e,t,n)=>n?e.setItem(t,n):e.removeItem(t)
,q=class{constructor(e,t){this.area=(function(){let e=new Map
;return{getItem:t=>e.get(t)??null,setItem:(t,n)=>void e.set(t,n),removeItem:t=>void e.delete(t),key:t=>[...e.keys()][t]??null,get length(){return e.size}}})(),this.hasFailed=!1,this.unsaved=new Set,this.fail=()=>{this.hasFailed=!0,this.onFailure?.()
},this.prefix=t;
try{let t=typeof e==`string`?globalThis[e]:e
;`getAllKeys`in t?(this.backing=t,this.reload()):(t.getItem(`probe`),this.area=t)
}catch{this.fail()
}}
reload(){let{area:e,backing:t,prefix:n,unsaved:r}=this
;if(!t)return;let i=async()=>{for(let i
 of new Set([...await t.getAllKeys(),...this.keys(``).map(e=>n+e)])){let a=i.startsWith(n)&&await t.getItem(i)
;r.has(i)||K(e,i,a||null)
}}
;this.settled=Promise.resolve(this.settled).then(i).catch(this.fail)
}
write(e,t){let{area:n,backing:r,unsaved:i}=this
;try{K(n,e,t)
}catch{this.fail()
}r&&!i.has(e)&&(i.add(e),this.settled=this.settled?.then(()=>i.delete(e)&&K(r,e,n.getItem(e))).catch(this.fail))
}
get(e){try{return JSON.parse(this.area.getItem(this.prefix+e)??`null`)}catch{return null}}
set(e,t){this.write(this.prefix+e,JSON.stringify(t))
}
remove(e){this.write(this.prefix+e,null)
}
clear(e){for(let t
 of this.keys(e))this.remove(t)
}
keys(e){return Array.from({length:this.area.length},(e,t)=>this.area.key(t)??``).filter(t=>t.startsWith(this.prefix+e)).map(e=>e.slice(this.prefix.length))}
}
;function J(e){let t=e
;try{let n=atob((e.split(`.`)[1]??``).replaceAll(`-`,`+`).replaceAll(`_`,`/`))
;t=JSON.parse(decodeURIComponent(escape(n))).sub??e
}catch{}return new TextEncoder().encode(t).reduce((e,t)=>BigInt.asUintN(64,(e^BigInt(t))*1099511628211n),14695981039346656037n).toString(16).padStart(16,`0`)}
var oe=3e3
,Y=`unknown`
,X=new WeakMap
,Z=new Set
;function e(e){let{urls:t,service:n,name:r=n,storage:i,crypto:a=globalThis.crypto,...o}=e
,s=(e,t,n)=>{if(!t)throw TypeError(`Holdfast: ${e} must be ${n}`)}
;s(`urls`,t?.[0]&&t.every?.(e=>/^https?:\/\/[^?#\s]+$/.test(e)),`a list of HTTP URLs`),s(`service`,n?.trim?.(),`a name`),s(`name`,r?.trim?.(),`a name`),s(`storage`,!i||!!i.setItem&&(`key`in i||i.getAllKeys),`like localStorage or AsyncStorage`),s(`crypto`,a?.getRandomValues,`an object with getRandomValues`);
let c={fetch:globalThis.fetch,WebSocket:globalThis.WebSocket,identity:s,onRetry:s,isBackground:s}
;for(let e
 of Object.keys({...c,...o}))s(e,e in c,`a known option`),s(e,typeof(o[e]??c[e])==`function`,`a function`);
return new se(e)}
var $=e=>e?J(e):``
,se=class{constructor(e){this.generation=0,this.options=e,this.network=new l(e),this.call=this.network.call,this.clock=this.network.clock;
let{storage:t}=e
,n=t&&X.get(t)
;n?.hasFailed||n?.reload(),this.store=n??new q(t??`localStorage`,`holdfast.`),t&&this.store.settled&&X.set(t,this.store),this.name=e.name??e.service,this.key=`visit.${this.name}`
}
visits(){return new Map(this.store.keys(`visit.`).map(e=>[e.slice(6),this.store.get(e)]))}
async owner(){await this.store.settled;
let e=this.stored
;if(!e||(e.subject??Y)!==Y)return e?.subject??``;let t=$(e.identity)
;if(e.session){let n={token:e.token,path:{session:e.session}}
;t=(await f(()=>this.call(`GET /v1/sessions/{session}`,n)).catch(()=>null))?.identity_hash??Y
}return this.stored?.key===e.key&&this.store.set(this.key,{...this.stored,subject:t}),t}
service(e){return f(()=>this.call(`GET /v1/services/{service}`,{path:{service:this.options.service},query:{language:e}}))}
async start(e={}){let t=await this.identify()
;if(this.creation)throw Error(`Holdfast: start is in progress`);this.forget();
let n={...e,key:this.network.uid(),identity:t,subject:$(t)}
;return this.store.set(this.key,n),this.create(n)}
async resume({preferStored:e=!1,anyOwner:t=!1,session:n=``}={}){let r=await this.identify()
,{service:i}=this.options
,[a,o]=[this.stored,$(r)]
;if(this.unregisterDevices(),a&&a.subject!==``&&!r&&!t)return this.stop(),null;if(a&&!(e=>!!e?.session)(a))return this.create(a);if(r&&(!a||Date.parse(a.expires_at)<Date.now())){let e=await this.retry(async e=>(e&&(r=await this.refreshIdentity(o)??r),this.call(`POST /v1/sessions/current`,{body:{service:i,identity:r??``,...n&&{session:n}}})))
;if(this.stored?.key!==a?.key)return this.resume();if(e)return this.open({key:this.network.uid(),...a,subject:o},e)}else if(r&&a&&!e){let e=this.watch()
,t=await this.findSuccessor(a,r).catch(()=>null)
;e()||u();
let n=this.store.keys(`session.${a.session}.out.`).map(e=>this.store.get(e))
,i=t?.session!==a.session&&n.some(e=>e?.frame?.text)
;if(t&&!i&&this.stored?.token===a.token)return this.open({...a,subject:o},t);if(JSON.stringify(this.stored)!==JSON.stringify(a))return this.resume({preferStored:!0})}return a&&this.open({...a,subject:o||a.subject})}
async reset(e){let{store:t,current:n}=this
;(!e||e.includes(this.name))&&(this.stop(),n?.clear()),t.settled&&await t.settled;
for(let n
 of e??this.visits().keys()){let r=t.get(`push.${n.startsWith(`invited.`)?this.options.service:n}`)
,{session:i,token:a,device:o=r?.device}=t.get(`visit.${n}`)??{}
;i&&o&&t.set(`unregister.${i}`,{token:a,path:{session:i,device:o}}),t.remove(`visit.${n}`),e&&t.set(`reset.visit.${n}`,this.network.uid())
}let r=[...this.visits().values()].map(e=>e?.session)
;for(let e
 of t.keys(`session.`))r.includes(e.split(`.`)[1])||t.remove(e);
e||t.set(`reset.all`,this.network.uid());
for(let e
 of Z)e();
this.unregisterDevices(),await t.settled
}
stop(){this.generation+=1,this.current?.stop(),this.stopListening?.(),this.current=this.creation=void 0
}
setActive(e){this.network.isActive=e,e&&this.wake()
}
wake(){this.current?.connection.probe()
}
get stored(){let e=this.store.get(this.key)
;return e?.key?e:null}
forget(e=this.stored){this.stop(),this.store.clear(`session.${e?.session}.`),this.stored?.key===e?.key&&this.store.remove(this.key)
}
update(e,t){let{stored:n}=this
;Object.assign(e,t),n?.session===e.session&&this.store.set(this.key,{...n,...t})
}
open(e,t){let n=t?{...e,...t,issued:Date.now()}:e
;if(JSON.stringify(this.stored)!==JSON.stringify(n)&&(this.stored??n).key===n.key&&this.store.set(this.key,n),!t&&this.current?.session===n.session)return this.current;this.current&&this.stop(),e.session!==n.session&&this.store.clear(`session.${e.session}.`);
let[i,a]=[new W(this,n),this.watch()]
,o=()=>{if(a())return i.recount();this.forget(n),i.clear()
}
,s=r([`storage`,`pageshow`],o)
;return Z.add(o),this.stopListening=()=>Z.delete(o)&&s(),this.current=i,i}
async retry(e){let t=this.watch()
,n=0
,r=await f(m(async()=>t()?e(n++>0):u(),()=>this.network.turn++),this.options.onRetry)
;return t()?r:u()}
watch(){let e=()=>`${this.generation} ${this.store.get(`reset.all`)} ${this.store.get(`reset.${this.key}`)}`
,t=e()
;return()=>e()===t}
async identify(){let{generation:e}=this
;await this.store.settled;
let t=this.watch()
,n=await this.options.identity?.()||void 0
;e===this.generation&&t()||u();
let{stored:r}=this
;return n&&r&&r.subject!==``&&r.subject!==$(n)&&await this.reset([...this.visits()].flatMap(([e,t])=>t?.subject===r.subject?e:[])),n}
async findSuccessor({session:e,token:t,party:n},r){let i=oe
,a=await this.call(`GET /v1/sessions/{session}`,{token:t,path:{session:e},timeoutMs:i}).then(({state:e,parties:t})=>e===`online`&&t.some(e=>e.party===n),e=>e.retryable)
,o={service:this.options.service,identity:r}
;return a?null:this.call(`POST /v1/sessions/current`,{body:o,timeoutMs:i})}
async refreshIdentity(e){try{let t=e&&await this.options.identity?.()
;return t&&$(t)===e?t:void 0}catch{throw new o(0)}}
create(e){let{key:t,subject:n,contact:r,invitation:i,text:a}=e
,{generation:o}=this
;return this.creation??=this.retry(async()=>(await this.store.settled,function(e,t,n){let{key:r,contact:i,data:a,invitation:o,resume:s,continues:c,invited:l=``}=t
;if(s)return e(`POST /v1/sessions/{session}/resume`,{path:{session:l},body:{token:s}});let[u,d,f]=[t.nick,t.text,t.identity].map(e=>e||void 0)
,p={"Idempotency-Key":r}
;return c&&d?e(`POST /v1/sessions/{session}/continue`,{path:{session:l},token:c,header:p,body:{text:d}}):o?e(`POST /v1/sessions/{session}/join`,{path:{session:l},header:p,body:{invitation:o,nick:u}}):e(`POST /v1/sessions`,{header:p,body:{service:n,nick:u,text:d,contact:i,data:a,identity:f}})}(this.call,{...e,identity:await this.refreshIdentity(n)??e.identity},this.options.service))).then(e=>{this.creation=void 0;
let o=this.open({key:t,subject:n,email:r?.email},e)
;return i&&a&&o.send(a),o},t=>{throw o===this.generation&&this.forget(e),t}),this.creation}
unregisterDevices(){for(let e
 of this.store.keys(`unregister.`)){let t=()=>this.store.remove(e)
,n={...this.store.get(e),keepalive:!0}
;f(()=>this.network.request(`DELETE /v1/sessions/{session}/push/{device}`,n)).then(t,t)
}}
}
;export{o as Problem,q as Store,e as createClient,N as isReplyLater,J as subjectHash,Q as uid,f as withRetry};
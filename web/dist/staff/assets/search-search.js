import{An as e,Ar as t,C as n,D as r,Dr as i,En as a,Er as o,Et as s,F as c,Gn as l,Gr as u,Gt as d,Hn as f,Ht as p,Jn as m,Kr as h,Nn as ee,Nr as te,On as g,Pn as _,Pr as v,Qt as ne,Rn as y,S as b,Sr as re,T as ie,Tt as x,Un as S,Ut as ae,Wr as oe,Xr as C,Zn as w,an as se,cn as ce,cr as le,ct as ue,di as T,dn as de,ft as et,ni as E,nr as D,nt as tt,oi as O,pt as nt,qr as k,ri as rt,rr as it,si as at,ui as A,un as ot,v as st,vt as ct,w as lt,x as ut,xr as j,yr as dt,zr as en,zt as tn}from"./shared.js";import{D as nn,E as rn,a as an,i as on,r as sn}from"./channels.js";import{A as cn,N as ln,d as un,f as dn,z as er}from"./work.js";import{f as tr,l as nr,t as rr}from"./contacts.js";import{n as ir,r as ar,t as or}from"./labels.js";import{k as sr}from"./talk.js";function cr(e,t,n){if(e.startsWith(`longest_`))return t.numerator>=n.numerator?t:n;let r=t.numerator+n.numerator
,i=(t.denominator??0)+(n.denominator??0)
;return t.denominator===void 0&&n.denominator===void 0?{numerator:r}:{numerator:r,denominator:i}}
function lr({numerator:e,denominator:t=1},n){let r=e/t
;if(!n||!Number.isFinite(r)||n===`count`&&r===1)return``;if(n===`milliseconds`)return tt(r/1e3);let i=n===`ratio`?`percent`:`decimal`
;return new Intl.NumberFormat(k.value,{style:i,maximumFractionDigits:1}).format(r)}
function M(e,t){try{return new Intl.DateTimeFormat(k.value,{dateStyle:`medium`,timeStyle:`short`,timeZone:t}).format(new Date(e))}catch{return e}}
var ur=20
;async function N(e,t,n){let r={limit:t.has(`q`)?ur:50,...n?{cursor:n}:{}}
,i={...Object.fromEntries(t),...r}
,a={...i,exact_total:!1}
;switch(e){case`conversations`:{let{records:e,erased:t,...n}=await w(`GET /v1/records`,{query:a})
;return{...n,results:e.map(e=>({id:e.session,head:e}))}}case`items`:{let{items:e,...t}=await w(`GET /v1/contacts/items`,{query:a})
;return{...t,results:e.map(e=>({id:e.item.item_id,found:e}))}}case`figure`:{let e={metric:``,from:``,to:``,...i}
,{conversations:t,...n}=await w(`GET /v1/statistics/conversations`,{query:e})
;return{...n,results:t.map(({record:e,...t})=>({id:e.session,head:e,share:t}))}}}}
function dr(e,t,n){let r=new Map(e.map(e=>[e.id,e]))
;for(let e
 of t){let t=r.get(e.id)
;t?`head`in t&&t.share&&`head`in e&&e.share&&r.set(e.id,{...t,share:cr(n,t.share,e.share)}):r.set(e.id,e)
}return n?[...r.values()].sort((e,t)=>P(t)-P(e)):[...r.values()]}
var P=e=>Date.parse(`head`in e?e.head.started:e.found.at)
,ei=[`agent`,`queue`,`service`,`channel`,`tag`,`missed_deadline`]
,F={conversations:[`q`,`from`,`to`,`contact`,...ei,`state`,`disposition`],items:[`q`,`from`,`to`],figure:[`metric`,`part`,`of`,`from`,`to`,`zone`,`time`,`service_level`,`unit`,`bot`,...ei]}
,ti=[`first`,`next`,`idle`,`none`]
,I=({metric:e,tab:t})=>e?`figure`:t===`items`?`items`:`conversations`
,ni=e=>I(e)===`figure`&&e.zone||``
,L=({tag:e=``})=>[...new Set(e.split(`,`))].filter(Boolean)
;function R(e){let t=t=>t===`tag`?L(e):[e[t]??``].filter(Boolean)
;return F[I(e)].flatMap(e=>t(e).map(t=>[e,t]))}
var ri=[`open`,`offline`,`closed`]
,z=/^\d{4}-\d{2}-\d{2}$/
,ii=e=>z.test(e)
;function ai(e,t=0){if(!z.test(e))return null;let[n=0,r=0,i=0]=e.split(`-`).map(Number)
,a=new Date(n,r-1,i+t)
;return Number.isNaN(a.getTime())?null:a}
function B(e){let t=e=>String(e).padStart(2,`0`)
;return`${String(e.getFullYear()).padStart(4,`0`)}-${t(e.getMonth()+1)}-${t(e.getDate())}`}
function oi(e){let t=e=>String(Math.floor(e)).padStart(2,`0`)
,n=-e.getTimezoneOffset()
,r=`${n<0?`-`:`+`}${t(Math.abs(n)/60)}:${t(Math.abs(n)%60)}`
;return`${B(e)}T${t(e.getHours())}:${t(e.getMinutes())}:${t(e.getSeconds())}${r}`}
function V(e,t){let n=ai(t,+(e===`to`))
;return n?oi(n):``}
function H(e,t){if(z.test(t))return t;let n=new Date(t)
;return Number.isNaN(n.getTime())?``:B(e===`to`?new Date(n.getTime()-1):n)}
function si(e){let t=e.trim()
,[,n,r]=t.match(/^([\w.-]+)\s*=\s*(.+)$/s)??[]
;return n&&r?[n,r]:t.includes(`@`)?[`email`,t]:/^[+\d][\d\s()/-]{4,}$/.test(t)?[`phone`,t]:[`name`,t]}
function U(e){let t=new URLSearchParams
,n=I(e)!==`figure`
;for(let r
 of F[I(e)]){let i=e[r]
;if(i){if(r===`contact`){let[e,n]=si(i)
;t.set(`contact.${e}`,n)
}else n&&z.test(i)&&(r===`from`||r===`to`)?t.set(r,V(r,i)):t.set(r,i)
}}return t}
function W({from:e,to:t}){return!!e&&!!t&&Date.parse(t)<=Date.parse(e)&&!(z.test(t)&&t===e)}
var ci=class{constructor(){this.results=E([]),this.state=E(`asks`),this.refusal=E(null),this.total=E(null),this.isMinimum=E(!1),this.completeFrom=E(``),this.unlisted=E(0),this.isSlow=E(!1),this.view=`conversations`,this.asked=``,this.cursor=null,this.turn=0
}
async search(e){let[t,n]=[I(e),U(e).toString()]
;t===this.view&&n===this.asked&&this.turn>0&&this.state.peek()!==`refused`||(t!==this.view&&(this.results.value=[]),this.view=t,this.asked=n,await this.reload())
}
async reload(){this.cursor=null,await this.load()
}
async refresh(){let{turn:e}=this
;if(this.view!==`conversations`||this.asked||this.results.peek().length>50||this.state.peek()===`asks`)return;let t=await N(this.view,new URLSearchParams,null).catch(()=>null)
;t&&e===this.turn&&(this.results.value=t.results,this.cursor=t.cursor,this.state.value=t.cursor?`more`:`all`)
}
async more(){this.state.peek()===`more`&&await this.load()
}
async load(){this.turn+=1;
let{turn:e,cursor:t,view:n}=this
,r=new URLSearchParams(this.asked)
;this.state.value=`asks`;
try{let i=await re(()=>N(n,r,t),t=>{if(e!==this.turn||t.code===`search_unavailable`)throw t;this.isSlow.value=!0
})
;if(e!==this.turn)return;this.results.value=dr(t?this.results.peek():[],i.results,r.get(`metric`)??``),t||(this.total.value=i.total??null),t||(this.isMinimum.value=i.total_is_minimum??!1),this.unlisted.value=(t?this.unlisted.peek():0)+(i.erased??0)+(i.hidden??0),this.completeFrom.value=i.complete_from??``,this.cursor=i.cursor,this.state.value=i.cursor?`more`:`all`,this.refusal.value=null
}catch(t){if(!(t instanceof j)||e!==this.turn)return;t.status===401&&le(t.code),this.refusal.value=t.details,this.results.value=[],this.completeFrom.value=``,this.unlisted.value=0,this.state.value=`refused`
}finally{e===this.turn&&(this.isSlow.value=!1)
}}
}
,G=E(null)
,K=u({"find.label":`Search by customer`,"find.hint":`Exact email, phone or name`,"filter.add":`Filter`,"filter.title":`Filter conversations`,"filter.from":`From`,"filter.to":`To (inclusive)`,"filter.agent":`Agent`,"filter.queue":`Queue`,"filter.service":`Service`,"filter.state":`Status`,"filter.disposition":`Outcome`,"filter.contact":`Customer`,"filter.any":`Any`,"filter.go":`Search`,"filter.away":`Remove filter: {filter}`,"filter.allAway":`Clear filters`,"filter.unknown":`No match for “{name}”. Choose from the list.`,"filter.fromIs":`From {day}`,"filter.toIs":`To {day}`,"state.new":`New`,"state.open":`Open`,"state.offline":`Wrap-up`,"state.closed":`Completed`,"finds.title":`Search results`,"finds.some":`{count} loaded, newest first`,"finds.least":`At least {count} results, newest first`,"finds.all":{one:`{count} conversation`,other:`{count} conversations, newest first`},"finds.asks":`Searching…`,"finds.slow":`The server is not responding. Retrying…`,"finds.more":`Show more`,"finds.none":`No matching conversations.`,"finds.noneHow":`Remove a filter or widen the date range.`,"finds.empty":`No conversations yet.`,"finds.emptyHow":`Conversations appear here as soon as they start.`,"finds.refused":`The search is invalid.`,"finds.refusedHow":`{detail}. Change or remove that filter.`,"finds.backwards":`The end date is before the start date.`,"finds.backwardsHow":`Swap the dates or remove one.`,"finds.customer":`Customer`,"save.title":`Export`,"save.csv":`All results as CSV`,"save.json":`All results as JSON`,"save.one":`Transcript as {kind}`,"save.goes":`{count} rows exported`,"save.stop":`Cancel`,"save.failed":`Export failed. Try again in a moment.`,"sheet.title":`This conversation`,"sheet.again":`Retry`,"sheet.back":`Back to list`,"sum.waited":`Wait time`,"sum.talked":`Duration`,"sum.result":`Outcome`,"sum.by":`Handled by`,"sum.coached":`{agents}, coached by {coaches}`,"contacts.title":`Contacts`,"contacts.open":`Contact`,"text.label":`Search conversations`,"text.hint":`Search all conversations`,"text.noneHow":`Check the spelling, use fewer words, or end a word with * to find its other forms.`,"help.title":`Search tips`,"help.wordsExample":`broken lid`,"help.words":`Both words, anywhere in the conversation`,"help.prefixExample":`refun*`,"help.prefix":`Words that begin with these letters`,"help.phraseExample":`"order number"`,"help.phrase":`This exact phrase, within one message`,"help.more":`Case and accents are ignored. Notes, file names and contact details are searched too. New messages in an open conversation can take five minutes to appear.`,"finds.badText":`Enter at least one letter or digit and at most 64 words. A * must follow at least two characters.`,"finds.incomplete":`The search index is complete from {time}. Older results may be missing.`,"finds.unavailable":`Search is unavailable.`,"finds.unavailableHow":`No server has a search index at the moment. You can still filter by date, customer, agent or queue.`,"match.position":`Match {index} of {count}`,"match.previous":`Previous match`,"match.next":`Next match`,sample:`Sample data`,"filter.channel":`Channel`,"filter.web":`Web chat`,"filter.tag":`Tag`,"filter.missed_deadline":`Missed deadline`,"deadline.first":`First reply`,"deadline.next":`Next reply`,"deadline.idle":`Idle agent`,"deadline.none":`None`,"missed.first":`First reply late`,"missed.next":`Next reply late`,"missed.idle":`Agent idle`,"missed.none":`No missed deadline`,"view.title":`Search in`,"view.conversations":`Conversations`,"view.items":`Other interactions`,"items.label":`Search other interactions`,"items.hint":`Words in calls, emails and tickets`,"items.all":{one:`{count} interaction`,other:`{count} interactions, newest first`},"items.none":`No matching interactions.`,"items.noneHow":`Remove a filter or widen the date range.`,"items.empty":`No other interactions yet.`,"items.emptyHow":`Calls, emails and tickets appear here when another system adds them to a contact.`,"items.sheet":`Interaction`,"items.choose":`Select an interaction to view it.`,"figure.title":`Conversations behind the figure`,"figure.filters":`Filters of the report`,"figure.business":`Business hours`,"figure.leave":`Search all`,"figure.noneHow":`No conversation that you can read counts toward this figure.`,"figure.unlisted":{one:`{count} more conversation counts toward this figure, but it was erased or you cannot open it.`,other:`{count} more conversations count toward this figure, but they were erased or you cannot open them.`}},{de:()=>oe(()=>import(`./search-de.js`),[],import.meta.url)})
,li=1e3
,q=()=>_.value&&!y()?`contact`:`q`
;function ui(){let e=O(null)
,t=q()
,r=n.value[t]??``
,i=t===`contact`?`find`:I(n.value)===`items`?`items`:`text`
;A(()=>{e.current&&e.current.value!==r&&(e.current.value=r)
},[r]);
let o=()=>b({[t]:e.current?.value.trim()??``,item:``},{step:!0})
;return a(`form`,{class:`find`,role:`search`,onSubmit:e=>{e.preventDefault(),o()
},children:[a(de,{}),a(`input`,{ref:e,type:`search`,dir:`auto`,maxLength:li,"aria-label":K(`${i}.label`),placeholder:K(`${i}.hint`),onInput:({currentTarget:e})=>{!e.value&&r&&o()
}}),t===`q`&&a(di,{})]})}
function di(){return a(c,{label:K(`help.title`),icon:ne,form:!0,class:`bare`,children:a(`div`,{class:`search-help`,children:[a(`dl`,{children:[`words`,`prefix`,`phrase`].map(e=>a(`div`,{children:[a(`dt`,{children:a(`code`,{children:K(`help.${e}Example`)})}),a(`dd`,{children:K(`help.${e}`)})]},e))}),a(`p`,{class:`soft`,children:K(`help.more`)})]})})}
var ea=(e,t)=>{let n=H(e,t)
;if(!n)return t;let r=new Date(`${n}T12:00:00`)
,i={day:`numeric`,month:`short`,...r.getFullYear()===new Date().getFullYear()?{}:{year:`numeric`}}
;return new Intl.DateTimeFormat(k.value,i).format(r)}
,ta=e=>e===`web`?K(`filter.web`):ee(e)
;function na(e,t,n=``){switch(e){case`from`:case`to`:return K(`filter.${e}Is`,{day:n&&!ii(t)?M(t,n):ea(e,t)});case`agent`:case`bot`:return g(t);case`queue`:return f(t);case`service`:return l(t);case`unit`:return i(t);case`channel`:return ta(t);case`tag`:return m(t);case`state`:return[`new`,`open`,`offline`,`closed`].includes(t)?K(`state.${t}`):t;case`missed_deadline`:{let e=ti.find(e=>e===t)
;return e?K(`missed.${e}`):t}case`disposition`:return S(t);case`time`:return t===`business`?K(`figure.business`):``;case`metric`:case`part`:case`of`:case`service_level`:return``;case`q`:case`contact`:case`zone`:return t}}
function ra(){let e=R(n.value).filter(([e])=>e!==q())
;return a(T,{children:e.map(([e,t])=>{let r=na(e,t)
,i=K(`filter.away`,{filter:`${K(`filter.${e}`)} ${h(r)}`})
;return a(`button`,{type:`button`,class:`chip`,"aria-label":i,title:i,onClick:()=>b(function(e,t,n){let r=t===`tag`?L(e).filter(e=>e!==n):[]
;return{[t]:r.join(`,`)}}(n.value,e,t),{step:!0}),children:[a(`span`,{dir:`auto`,children:r}),a(tn,{size:`small`})]},`${e} ${t}`)})})}
function ia({text:e}){let{contacts:t}=rr(e)
,n=C(null)
,r=()=>n.value=null
;return a(T,{children:[t.length>0&&a(`ul`,{class:`contact-hits`,"aria-label":K(`contacts.title`),children:t.map(e=>a(`li`,{children:a(`button`,{type:`button`,class:`button bare`,onClick:()=>n.value=e,children:[a(se,{}),a(`b`,{class:`cut`,dir:`auto`,children:ir(e)}),a(`span`,{class:`cut soft`,dir:`auto`,children:or(e)})]})},e.contact_id))}),n.value&&a(tr,{summary:n.value,onOpen:({session:e})=>{r(),b({open:e},{step:!0})
},onClose:r})]})}
function aa(){let e=n.value
;return a(T,{children:[a(`header`,{class:`figure-heading`,children:[a(`div`,{class:`grow`,children:[a(`p`,{class:`small-text soft`,children:K(`figure.title`)}),a(`h2`,{dir:`auto`,children:e.label??i(e.metric??``)})]}),a(x,{small:!0,onClick:()=>b(er(`all`),{step:!0}),children:K(`figure.leave`)})]}),a(`ul`,{class:`chips`,"aria-label":K(`figure.filters`),children:R(e).map(([t,n])=>{let r=na(t,n,e.zone)
;return r&&a(`li`,{class:`chip`,dir:`auto`,children:r},`${t} ${n}`)})})]})}
var oa=[`contact`,`queue`,`service`,`state`,`disposition`,`channel`,`missed_deadline`]
,sa=8
;function ca(){return a(c,{label:K(`filter.add`),icon:ce,worded:!0,form:!0,class:`add`,children:a(ua,{held:n.value},JSON.stringify(n.value))})}
var la=()=>_.value?.agents.map(e=>({value:e.agent,label:st(e)}))??[]
;function ua({held:e}){let t=C(null)
,n=C(``)
,i=I(e)===`items`
,o=a=>{let o=new FormData(a)
,s=e=>String(o.get(e)??``).trim()
,c=s(`agent`)
,l=la()
,u=t.value===null&&c?{value:e.agent}:r(l,c)
;if(c&&l.length&&!u){n.value=K(`filter.unknown`,{name:h(c)});
return}a.closest(`[popover]`)?.hidePopover();
let d=oa.filter(e=>o.has(e)).map(e=>[e,s(e)])
;b({...Object.fromEntries(d),from:V(`from`,s(`from`)),to:V(`to`,s(`to`)),...i?{}:{agent:u?.value??c},tag:[...L(e),s(`tag`)].filter(Boolean).join(`,`),item:``},{step:!0})
}
;return a(`form`,{"aria-label":K(`filter.title`),onSubmit:e=>{e.preventDefault(),o(e.currentTarget)
},children:[a(`div`,{class:`two`,children:[a(s,{label:K(`filter.from`),name:`from`,type:`date`,defaultValue:H(`from`,e.from??``)}),a(s,{label:K(`filter.to`),name:`to`,type:`date`,defaultValue:H(`to`,e.to??``)})]}),!i&&q()===`q`&&a(s,{label:K(`filter.contact`),hint:K(`find.hint`),name:`contact`,defaultValue:e.contact??``}),!i&&D.value&&a(eo,{held:e.agent??``,text:t,trouble:n}),!i&&a(da,{held:e}),a(x,{type:`submit`,primary:!0,children:K(`filter.go`)})]})}
function da({held:t}){let n=_.value
,r=[...new Set(n?.services.flatMap(({dispositions:e})=>e))].sort((e,t)=>e.localeCompare(t))
,i=[`web`,...(n?.channels??[]).map(({channel:e})=>e)]
,o=L(t)
,s=o.length<sa?e().filter(e=>!o.includes(e)):[]
,c=K(`filter.any`)
;return a(`div`,{class:`two`,children:[a(J,{name:`queue`,held:t,any:c,all:n?.queues.map(({queue:e})=>[e,f(e)])}),a(J,{name:`service`,held:t,any:c,all:n?.services.map(({service:e})=>[e,l(e)])}),a(J,{name:`state`,held:t,any:c,all:ri.map(e=>[e,K(`state.${e}`)])}),a(J,{name:`disposition`,held:t,any:c,all:r.length?r.map(e=>[e,S(e)]):void 0}),y()&&a(T,{children:[a(J,{name:`channel`,held:t,any:c,all:i.map(e=>[e,ta(e)])}),a(J,{name:`missed_deadline`,held:t,any:c,all:ti.map(e=>[e,K(`deadline.${e}`)])})]}),s.length>0&&a(J,{name:`tag`,held:{},any:c,all:s.map(e=>[e,m(e)])})]})}
function eo({held:e,text:t,trouble:n}){let r=ut(()=>t.value?[t.value]:[])
;return a(ie,{name:`agent`,label:K(`filter.agent`),empty:r,choices:la(),text:t.value??g(e),onText:e=>{t.value=e,n.value=``
},trouble:n.value})}
function J({name:e,held:t,any:n,all:r}){let i=t[e]??``
,o=C(i)
,c=K(`filter.${e}`)
;if(!r)return a(s,{label:c,name:e,defaultValue:i});let l=r.map(([e=``,t=e])=>({value:e,label:t}))
;return i&&!l.some(e=>e.value===i)&&l.push({value:i,label:i}),a(s,{label:c,name:e,choices:l,emptyLabel:n,value:o.value,onChange:({currentTarget:e})=>o.value=e.value},l.length)}
function to({snippets:e}){return a(T,{children:e.map(({parts:e},t)=>a(`span`,{class:`snippet`,dir:`auto`,children:e.map(({text:e,match:t},n)=>t?a(`mark`,{children:e},n):e)},t))})}
var no=(e,t)=>e.isActive(t)||!!e.board.value?.open.some(e=>e.session===t&&e.agent)
;function ro({desk:e,head:r,contribution:i}){let{contact:o,identity:s,started:c,disposition:l,snippets:u}=r
,d=ni(n.value)
,f=o.customer&&t(`customer.numbered`,{number:o.customer})
,p={alias:o.email||o.phone||s||f||Object.values(o)[0]||``,time:d?M(c,d):v(c),result:i||S(l??``),snippets:!!u?.length&&a(to,{snippets:u})}
,m=ln(r)
,h=m.status===`wrap_up`&&!no(e,r.session)
;return a(cn,{desk:e,entry:h?{...m,status:`closed`}:m,found:p})}
function io({found:{item:e,at:t,contact_name:r,snippets:i}}){let o=n.value.item===e.item_id
;return a(`li`,{children:a(`a`,{class:`line hit ${o?`here`:``}`,"aria-current":o?`true`:void 0,...lt({item:e.item_id,open:``}),children:[a(d,{}),a(`b`,{class:`cut`,dir:`auto`,children:e.title}),a(`span`,{class:`time`,children:v(t)}),i.length>0?a(to,{snippets:i}):a(`span`,{class:`last cut`,dir:`auto`,children:e.text}),a(`span`,{class:`details`,children:[a(`span`,{class:`cut grow`,dir:`auto`,children:r}),ar(e.kind)]})]})})}
var ao=500
,oo=1e6
,Y=E(null)
;async function X(e){for(let t=1
;;t+=1){let n={Authorization:`Bearer ${it.peek()?.token??``}`}
,r=await fetch(new URL(e,dt),{headers:n}).catch(()=>null)
;if(r?.ok)return r;if(r&&r.status<500&&r.status!==429)throw new j(r.status,await r.json().catch(()=>null));if(t===8)throw new j(r?.status??0);await o(250*2**t)
}}
var so=e=>X(`${e}&bom=true`).catch(t=>t instanceof j&&!t.retryable?X(e):Promise.reject(t))
;function Z(e,t,n){let r=URL.createObjectURL(new Blob(e,{type:t}))
;Object.assign(document.createElement(`a`),{href:r,download:n}).click(),setTimeout(()=>URL.revokeObjectURL(r),6e4)
}
var co=e=>e.slice(e.indexOf(`
`)+1)
,lo=e=>e.split(`
`).length-1
;async function uo(e,t){Y.value={rows:0};
let n=U(e)
;n.set(`limit`,String(ao)),n.set(`format`,t),n.set(`exact_total`,`false`);
let r=[]
;try{for(let e=null
,i=!0
;i||e;i=!1){e&&n.set(`cursor`,e);
let a=await(i&&t===`csv`?so:X)(`v1/records?${n}`)
,o
;if(Y.value===null)return!1;if(t===`csv`){let t=await a.text()
;r.push(i?`﻿${t}`:co(t)),o=lo(t)-1,e=a.headers.get(`x-next-cursor`)
}else{let t=await a.json()
;r.push(...t.records.map(e=>JSON.stringify(e))),o=t.records.length,e=t.cursor
}if(Y.value={rows:Y.value.rows+o},Y.value.rows>=oo)break}return t===`csv`?Z(r,`text/csv;charset=utf-8`,`conversations.csv`):Z([`[
`,r.join(`,
`),`
]
`],`application/json`,`conversations.json`),!0}finally{Y.value=null
}}
async function es(e,t){let n=await X(`v1/records/${e}/transcript?format=${t}`)
;Z([await n.text()],n.headers.get(`Content-Type`)??``,`conversation-${e}.${t}`)
}
function ts(){let e=C(!1)
,t=t=>{e.value=!1,uo(n.value,t).catch(()=>e.value=!0)
}
;return Y.value?a(`span`,{class:`row`,role:`status`,children:[K(`save.goes`,{count:Y.value.rows}),a(x,{bare:!0,small:!0,onClick:()=>Y.value=null,children:K(`save.stop`)})]}):a(T,{children:[e.value&&a(`span`,{role:`alert`,children:K(`save.failed`)}),a(c,{label:K(`save.title`),icon:ae,worded:!0,children:[a(x,{bare:!0,onClick:()=>t(`csv`),children:K(`save.csv`)}),a(x,{bare:!0,onClick:()=>t(`json`),children:K(`save.json`)})]})]})}
function ns(){return a(`fieldset`,{class:`switch views`,children:[a(`legend`,{class:`unseen`,children:K(`view.title`)}),[`conversations`,`items`].map(e=>a(`label`,{children:[a(`input`,{type:`radio`,name:`view`,checked:I(n.value)===e,onChange:()=>b({tab:e===`items`?e:``,item:``},{step:!0})}),K(`view.${e}`)]},e))]})}
function rs(e){let t=rt(()=>new ci,[])
;return A(()=>(G.value=t,()=>{G.value=null
}),[]),A(()=>{t.state.peek()!==`asks`&&t.reload()
},[n.value.q?nn.value:0,e.bulk.total.value&&e.lists.revision.value]),A(()=>{W(n.value)||t.search(n.value)
},[n.value]),A(()=>dn(()=>e.bulk.selected.peek().length>0||void t.refresh(),un),[]),at(()=>{e.lists.viewRows.value=t.results.value.flatMap(e=>`head`in e?[ln(e.head)]:[])
},[t.results.value]),t}
function is({desk:e}){let t=rs(e)
,r=!W(n.value)
,i=r?t.results.value:[]
,o=I(n.value)
,s=function(e){let t=nt(async()=>e?w(`GET /v1/statistics/metrics`,{}):null,e).data.value
;return t?[...t.metrics,...t.breakdowns].find(({name:t})=>t===e)?.unit:void 0}(n.value.metric??``)
;return a(`section`,{class:`finder`,"aria-label":K(`finds.title`),children:[a(o===`figure`?aa:as,{}),a(`div`,{class:`count-line`,children:[a(`span`,{role:`status`,children:r&&ss(t)}),i.length>0&&o===`conversations`&&a(ts,{})]}),a(`div`,{role:`status`,children:[on.value&&a(`p`,{class:`notice`,children:K(`sample`)}),t.completeFrom.value&&a(`p`,{class:`notice`,children:K(`finds.incomplete`,{time:v(t.completeFrom.value)})}),t.unlisted.value>0&&a(`p`,{class:`notice`,children:K(`figure.unlisted`,{count:t.unlisted.value})})]}),a(`div`,{class:`roll-list`,children:[a(cs,{finds:t}),a(`ul`,{children:i.map(t=>`head`in t?a(ro,{desk:e,head:t.head,contribution:t.share&&lr(t.share,s)},t.id):a(io,{found:t.found},t.id))}),r&&t.state.value===`more`&&a(ls,{finds:t})]})]})}
function as(){let{q:e,contact:t}=n.value
,r=I(n.value)===`items`
;return a(T,{children:[a(ui,{}),(r||y()&&D.value)&&a(ns,{}),y()&&!r&&a(ia,{text:t??e??``}),a(`div`,{class:`chips`,children:[a(ra,{}),a(ca,{})]})]})}
var os=1e4
;function ss({state:e,results:t,total:r,isMinimum:i,isSlow:a}){let o=t.value.length
;if(e.value===`asks`)return K(a.value?`finds.slow`:`finds.asks`);if(o===0)return``;let s=e.value===`all`?o:r.value
;return s===null?K(`finds.some`,{count:o}):i.value&&e.value!==`all`?K(`finds.least`,{count:Math.max(o,Math.min(s,os))}):K(I(n.value)===`items`?`items.all`:`finds.all`,{count:s})}
function cs({finds:e}){let t=I(n.value)
,r=R(n.value).length>0
,i=r&&t!==`figure`&&a(x,{onClick:()=>b(Object.fromEntries(F[t].map(e=>[e,``])),{step:!0}),children:K(`filter.allAway`)})
;if(W(n.value))return a(Q,{title:K(`finds.backwards`),how:K(`finds.backwardsHow`),more:i});if(e.state.value===`refused`){let{detail:t=``,title:n=``,code:r,field:o}=e.refusal.value??{}
;if(r===`search_unavailable`){let t=a(x,{onClick:()=>void e.reload(),children:K(`sheet.again`)})
;return a(Q,{title:K(`finds.unavailable`),how:K(`finds.unavailableHow`),more:t})}let s=K(`finds.refusedHow`,{detail:h((t||n).replace(/\.$/,``))})
,c=r===`malformed_query`&&o===`q`?K(`finds.badText`):s
;return a(Q,{title:K(`finds.refused`),how:c,more:i})}if(e.state.value!==`all`||e.results.value.length>0)return null;let o=r?`none`:`empty`
,s=t===`items`?`items`:`finds`
,c=t===`figure`?`figure.noneHow`:n.value.q?`text.noneHow`:`${s}.${o}How`
;return a(Q,{title:K(`${s}.${o}`),how:K(c),more:i})}
function Q({title:e,how:t,more:n}){return a(`div`,{class:`empty`,role:`status`,children:[a(`p`,{children:a(`b`,{children:e})}),a(`p`,{children:t}),n]})}
function ls({finds:e}){let t=O(null)
;return A(()=>{if(!t.current)return;let n=new IntersectionObserver(([t])=>{t?.isIntersecting&&e.more()
})
;return n.observe(t.current),()=>n.disconnect()},[]),a(`div`,{ref:t,class:`more`,children:a(x,{bare:!0,onClick:()=>void e.more(),children:K(`finds.more`)})})}
var us=`search-match`
,ds=/[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}\p{sc=Thai}\p{sc=Khmer}\p{sc=Lao}\p{sc=Myanmar}]/u
,ec=/[\p{L}\p{M}]/u
,tc=/\p{N}/u
,nc=({parts:e})=>e.filter(({match:e})=>e).map(({text:e})=>e)
;function rc(e=``,t=``){let n=n=>n.test(e)&&n.test(t)
;return!ds.test(e+t)&&(n(ec)||n(tc))}
function ic(e,t){let n=[]
;for(let r=t?e.indexOf(t):-1
;r>=0;r=e.indexOf(t,r+t.length)){let i=r+t.length
;!rc(e[r-1],e[r])&&!rc(e[i-1],e[i])&&n.push([r,i])
}return n}
function ac(e,t){let n=[]
,r=document.createTreeWalker(e,NodeFilter.SHOW_TEXT)
;for(let e=r.nextNode()
;e;e=r.nextNode()){if(e.parentElement?.closest(`.at, .author`))continue;let r=e.nodeValue??``
;for(let[i,a]
of[...new Set(t)].flatMap(e=>ic(r,e))){let t=new Range
;t.setStart(e,i),t.setEnd(e,a),n.push(t)
}}return n}
function oc(e,t){A(()=>{let n=document.querySelector(`main .sheet`)
;if(!n||!(`highlights`in CSS))return;let r=()=>{let r=new Highlight
;for(let i
 of n.querySelectorAll(e))for(let e
 of ac(i,t))r.add(e);
CSS.highlights.set(us,r)
}
;r();
let i=new MutationObserver(r)
;return i.observe(n,{childList:!0,subtree:!0}),()=>{i.disconnect(),CSS.highlights.delete(us)
}},[e,t.join(`
`)])
}
function sc(){let e=G.value?.results.value.find(({id:e})=>e===n.value.item)
,t=e&&`found`in e?e.found:void 0
;return a(`section`,{class:`sheet wide`,"aria-label":K(`items.sheet`),children:t?a(cc,{found:t},t.item.item_id):a(`div`,{class:`empty`,role:`status`,children:a(`p`,{children:K(`items.choose`)})})})}
function cc({found:{item:e,at:t,contact_id:n,contact_name:r,snippets:i}}){let o=C(!1)
,s=()=>o.value=!1
;return oc(`.item-text`,i.flatMap(nc)),a(T,{children:[a(`header`,{children:[a(x,{bare:!0,small:!0,class:`back`,iconLabel:K(`sheet.back`),onClick:()=>b({item:``}),children:a(ot,{class:`back-arrow`})}),a(`h2`,{class:`cut`,dir:`auto`,children:r||K(`finds.customer`)}),a(`span`,{class:`soft cut grow`,children:[ar(e.kind),te(t),en(t)].join(`, `)}),a(x,{bare:!0,icon:se,onClick:()=>o.value=!0,children:K(`contacts.open`)})]}),a(`article`,{class:`item-text`,tabIndex:0,children:[a(`h3`,{dir:`auto`,children:e.title}),a(`p`,{dir:`auto`,children:a(sr,{text:[e.text,e.url].filter(Boolean).join(`

`)})})]}),o.value&&a(tr,{summary:{contact_id:n,names:r?[r]:[],identifiers:[]},onOpen:({session:e})=>{s(),b({tab:``,item:``,open:e},{step:!0})
},onClose:s})]})}
var lc=[`message`,`note`,`notice`]
;function uc({model:e,pinned:t},n){let{session:r}=e
,{seqs:i=[],words:a=[]}=nt(async()=>n?w(`GET /v1/records/{session}/matches`,{path:{session:r},query:{q:n}}):null,`${r} ${n}`).data.value??{}
,o=new Set(e.events.value.filter(({type:e})=>lc.includes(e)).map(({seq:e})=>e))
,s=i.filter(e=>o.has(e))
,c=C(0)
,l=s[c.value]
;oc([`header h2`,...s.map(e=>`[data-seq="${e}"]`)].join(),a),A(()=>{c.value=0
},[n]),A(()=>{let e=document.querySelector(`.sheet [data-seq="${l}"]`)
;return e?.setAttribute(`aria-current`,`true`),e?.scrollIntoView({block:`center`}),()=>e?.removeAttribute(`aria-current`)},[l,t.value>0]);
let u=e=>c.value=(c.value+e+s.length)%s.length
,[d=1/0]=s
,f=2*e.events.value.filter(e=>e.seq>=d).length
;return{count:s.length,index:c.value,rows:f,move:u}}
function dc({one:e,q:t}){let{count:n,index:r,rows:i,move:o}=uc(e,t)
;return at(()=>(e.pinned.value=i,()=>{e.pinned.value=0
}),[i]),n===0?null:a(`div`,{class:`match-steps`,children:[a(`span`,{role:`status`,children:K(`match.position`,{index:r+1,count:n})}),a(x,{bare:!0,small:!0,class:`previous`,icon:p,iconLabel:K(`match.previous`),disabled:n<2,onClick:()=>o(-1)}),a(x,{bare:!0,small:!0,icon:p,iconLabel:K(`match.next`),disabled:n<2,onClick:()=>o(1)})]})}
var $=(e,t)=>Math.max(0,Math.round((Date.parse(t)-Date.parse(e))/1e3))
;function el(e){let t={nick:``,waited:null,talked:null,agents:[],coaches:[],result:``,notes:[]}
,n=``
,r=``
,i=``
,a=(e,t)=>{t&&!e.includes(t)&&e.push(t)
}
;for(let o
 of e){if(o.type===`queued`&&!n&&(n=o.since||o.at),o.type===`joined`){let{role:e,nick:n=``,agent:i,audience:s=`all`}=o.party
;e===`customer`&&(t.nick||=n),i&&s===`all`?(r||=o.at,a(t.agents,i)):i&&s===`staff`&&a(t.coaches,i)
}o.type===`closed`&&(i=o.at),o.type===`disposition`&&(t.result=o.code),o.type===`note`&&t.notes.push(o.text)
}let o=i||e.at(-1)?.at||``
;return n&&(t.waited=$(n,r||o)),r&&(t.talked=$(r,o)),an(e)?{...t,talked:$(e[0]?.at??o,o)||null,coaches:[]}:{...t,coaches:t.coaches.filter(e=>!t.agents.includes(e))}}
function tl({one:{session:e,model:t,facts:n}}){let{error:r,run:i}=et()
;return a(`section`,{class:`record`,children:[a(`h2`,{children:[K(`sheet.title`),sn(t.events.value)&&a(`span`,{class:`chip sample`,children:K(`sample`)})]}),n.value.isClosed&&a(nl,{all:el(t.events.value)}),a(`div`,{class:`contact-actions`,children:[a(c,{label:K(`save.title`),icon:ae,worded:!0,children:[`json`,`xml`].map(t=>a(x,{bare:!0,onClick:()=>void i(()=>es(e,t)),children:K(`save.one`,{kind:t.toUpperCase()})},t))}),a(nr,{of:{session:e}}),a(rn,{model:t})]}),a(ct,{text:r.value})]})}
function nl({all:e}){let t=e=>e.map(e=>h(g(e))).join(`, `)
,[n,r]=[t(e.agents),t(e.coaches)]
,i=[[K(`sum.waited`),e.waited!==null&&ue(e.waited)],[K(`sum.talked`),e.talked!==null&&ue(e.talked)],[K(`sum.result`),S(e.result)],[K(`sum.by`),r?K(`sum.coached`,{agents:n,coaches:r}):n]].filter(([,e])=>e)
;return i.length===0?null:a(`dl`,{class:`facts figures`,children:i.map(([e,t])=>a(`div`,{children:[a(`dt`,{children:e}),a(`dd`,{dir:`auto`,children:t})]},e))})}
export{is as Finder,sc as ItemSheet,dc as Matches,tl as RecordDetails};
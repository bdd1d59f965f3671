import{C as e,D as t,Dn as n,En as r,Er as i,Et as a,F as o,Gr as s,Gt as c,Hn as l,Ht as u,Kr as d,Ln as f,Mn as p,Mr as m,Nn as h,Nr as g,Qt as ee,Rr as te,S as _,T as ne,Tr as re,Tt as v,Ur as ie,Ut as y,Vn as b,Wn as x,Wr as ae,Xn as S,Yr as C,ai as oe,an as se,br as w,cn as ce,ct as T,dn as le,ft as ue,kn as de,kr as et,li as E,ni as tt,nr as nt,nt as rt,oi as D,pt as it,qn as O,sr as at,ti as k,tr as A,ui as j,un as ot,v as st,vr as ct,vt as lt,w as ut,x as dt,xr as en,zt as tn}from"./shared.js";import{E as nn,T as rn,a as an,i as on,r as sn}from"./channels.js";import{A as cn,N as M,d as ln,f as un,z as dn}from"./work.js";import{f as N,l as er,t as tr}from"./contacts.js";import{n as nr,r as P,t as rr}from"./labels.js";import{O as ir}from"./talk.js";function ar(e,t,n){if(e.startsWith(`longest_`))return t.numerator>=n.numerator?t:n;let r=t.numerator+n.numerator
,i=(t.denominator??0)+(n.denominator??0)
;return t.denominator===void 0&&n.denominator===void 0?{numerator:r}:{numerator:r,denominator:i}}
function or({numerator:e,denominator:t=1},n){let r=e/t
;if(!n||!Number.isFinite(r)||n===`count`&&r===1)return``;if(n===`milliseconds`)return rt(r/1e3);let i=n===`ratio`?`percent`:`decimal`
;return new Intl.NumberFormat(d.value,{style:i,maximumFractionDigits:1}).format(r)}
function sr(e,t){try{return new Intl.DateTimeFormat(d.value,{dateStyle:`medium`,timeStyle:`short`,timeZone:t}).format(new Date(e))}catch{return e}}
var cr=20
;async function lr(e,t,n){let r={limit:t.has(`q`)?cr:50,...n?{cursor:n}:{}}
,i={...Object.fromEntries(t),...r}
,a={...i,exact_total:!1}
;switch(e){case`conversations`:{let{records:e,erased:t,...n}=await S(`GET /v1/records`,{query:a})
;return{...n,results:e.map(e=>({id:e.session,head:e}))}}case`items`:{let{items:e,...t}=await S(`GET /v1/contacts/items`,{query:a})
;return{...t,results:e.map(e=>({id:e.item.item_id,found:e}))}}case`figure`:{let e={metric:``,from:``,to:``,...i}
,{conversations:t,...n}=await S(`GET /v1/statistics/conversations`,{query:e})
;return{...n,results:t.map(({record:e,...t})=>({id:e.session,head:e,share:t}))}}}}
function ur(e,t,n){let r=new Map(e.map(e=>[e.id,e]))
;for(let e
 of t){let t=r.get(e.id)
;t?`head`in t&&t.share&&`head`in e&&e.share&&r.set(e.id,{...t,share:ar(n,t.share,e.share)}):r.set(e.id,e)
}return n?[...r.values()].sort((e,t)=>dr(t)-dr(e)):[...r.values()]}
var dr=e=>Date.parse(`head`in e?e.head.started:e.found.at)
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
var ci=class{constructor(){this.results=k([]),this.state=k(`asks`),this.refusal=k(null),this.total=k(null),this.isMinimum=k(!1),this.completeFrom=k(``),this.unlisted=k(0),this.isSlow=k(!1),this.view=`conversations`,this.asked=``,this.cursor=null,this.turn=0
}
async search(e){let[t,n]=[I(e),U(e).toString()]
;t===this.view&&n===this.asked&&this.turn>0&&this.state.peek()!==`refused`||(t!==this.view&&(this.results.value=[]),this.view=t,this.asked=n,await this.reload())
}
async reload(){this.cursor=null,await this.load()
}
async refresh(){let{turn:e}=this
;if(this.view!==`conversations`||this.asked||this.results.peek().length>50||this.state.peek()===`asks`)return;let t=await lr(this.view,new URLSearchParams,null).catch(()=>null)
;t&&e===this.turn&&(this.results.value=t.results,this.cursor=t.cursor,this.state.value=t.cursor?`more`:`all`)
}
async more(){this.state.peek()===`more`&&await this.load()
}
async load(){this.turn+=1;
let{turn:e,cursor:t,view:n}=this
,r=new URLSearchParams(this.asked)
;this.state.value=`asks`;
try{let i=await en(()=>lr(n,r,t),t=>{if(e!==this.turn||t.code===`search_unavailable`)throw t;this.isSlow.value=!0
})
;if(e!==this.turn)return;this.results.value=ur(t?this.results.peek():[],i.results,r.get(`metric`)??``),t||(this.total.value=i.total??null),t||(this.isMinimum.value=i.total_is_minimum??!1),this.unlisted.value=(t?this.unlisted.peek():0)+(i.erased??0)+(i.hidden??0),this.completeFrom.value=i.complete_from??``,this.cursor=i.cursor,this.state.value=i.cursor?`more`:`all`,this.refusal.value=null
}catch(t){if(!(t instanceof w)||e!==this.turn)return;t.status===401&&at(t.code),this.refusal.value=t.details,this.results.value=[],this.completeFrom.value=``,this.unlisted.value=0,this.state.value=`refused`
}finally{e===this.turn&&(this.isSlow.value=!1)
}}
}
,G=k(null)
,K=ae({"find.label":`Search by customer`,"find.hint":`Exact email, phone or name`,"filter.add":`Filter`,"filter.title":`Filter conversations`,"filter.from":`From`,"filter.to":`To (inclusive)`,"filter.agent":`Agent`,"filter.queue":`Queue`,"filter.service":`Service`,"filter.state":`Status`,"filter.disposition":`Outcome`,"filter.contact":`Customer`,"filter.any":`Any`,"filter.go":`Search`,"filter.away":`Remove filter: {filter}`,"filter.allAway":`Clear filters`,"filter.unknown":`No match for “{name}”. Choose from the list.`,"filter.fromIs":`From {day}`,"filter.toIs":`To {day}`,"state.new":`New`,"state.open":`Open`,"state.offline":`Wrap-up`,"state.closed":`Completed`,"finds.title":`Search results`,"finds.some":`{count} loaded, newest first`,"finds.least":`At least {count} results, newest first`,"finds.all":{one:`{count} conversation`,other:`{count} conversations, newest first`},"finds.asks":`Searching…`,"finds.slow":`The server is not responding. Retrying…`,"finds.more":`Show more`,"finds.none":`No matching conversations.`,"finds.noneHow":`Remove a filter or widen the date range.`,"finds.empty":`No conversations yet.`,"finds.emptyHow":`Conversations appear here as soon as they start.`,"finds.refused":`The search is invalid.`,"finds.refusedHow":`{detail}. Change or remove that filter.`,"finds.backwards":`The end date is before the start date.`,"finds.backwardsHow":`Swap the dates or remove one.`,"finds.customer":`Customer`,"save.title":`Export`,"save.csv":`All results as CSV`,"save.json":`All results as JSON`,"save.one":`Transcript as {kind}`,"save.goes":`{count} rows exported`,"save.stop":`Cancel`,"save.failed":`Export failed. Try again in a moment.`,"sheet.title":`This conversation`,"sheet.again":`Retry`,"sheet.back":`Back to list`,"sum.waited":`Wait time`,"sum.talked":`Duration`,"sum.result":`Outcome`,"sum.by":`Handled by`,"sum.coached":`{agents}, coached by {coaches}`,"contacts.title":`Contacts`,"contacts.open":`Contact`,"text.label":`Search conversations`,"text.hint":`Search all conversations`,"text.noneHow":`Check the spelling, use fewer words, or end a word with * to find its other forms.`,"help.title":`Search tips`,"help.wordsExample":`broken lid`,"help.words":`Both words, anywhere in the conversation`,"help.prefixExample":`refun*`,"help.prefix":`Words that begin with these letters`,"help.phraseExample":`"order number"`,"help.phrase":`This exact phrase, within one message`,"help.more":`Case and accents are ignored. Notes, file names and contact details are searched too. New messages in an open conversation can take five minutes to appear.`,"finds.badText":`Enter at least one letter or digit and at most 64 words. A * must follow at least two characters.`,"finds.incomplete":`The search index is complete from {time}. Older results may be missing.`,"finds.unavailable":`Search is unavailable.`,"finds.unavailableHow":`No server has a search index at the moment. You can still filter by date, customer, agent or queue.`,"match.position":`Match {index} of {count}`,"match.previous":`Previous match`,"match.next":`Next match`,sample:`Sample data`,"filter.channel":`Channel`,"filter.web":`Web chat`,"filter.tag":`Tag`,"filter.missed_deadline":`Missed deadline`,"deadline.first":`First reply`,"deadline.next":`Next reply`,"deadline.idle":`Idle agent`,"deadline.none":`None`,"missed.first":`First reply late`,"missed.next":`Next reply late`,"missed.idle":`Agent idle`,"missed.none":`No missed deadline`,"view.title":`Search in`,"view.conversations":`Conversations`,"view.items":`Other interactions`,"items.label":`Search other interactions`,"items.hint":`Words in calls, emails and tickets`,"items.all":{one:`{count} interaction`,other:`{count} interactions, newest first`},"items.none":`No matching interactions.`,"items.noneHow":`Remove a filter or widen the date range.`,"items.empty":`No other interactions yet.`,"items.emptyHow":`Calls, emails and tickets appear here when another system adds them to a contact.`,"items.sheet":`Interaction`,"items.choose":`Select an interaction to view it.`,"figure.title":`Conversations behind the figure`,"figure.filters":`Filters of the report`,"figure.business":`Business hours`,"figure.leave":`Search all`,"figure.noneHow":`No conversation that you can read counts toward this figure.`,"figure.unlisted":{one:`{count} more conversation counts toward this figure, but it was erased or you cannot open it.`,other:`{count} more conversations count toward this figure, but they were erased or you cannot open them.`}},{de:()=>ie(()=>import(`./search-de.js`),[],import.meta.url)})
,li=1e3
,q=()=>h.value&&!f()?`contact`:`q`
;function ui(){let t=oe(null)
,n=q()
,i=e.value[n]??``
,a=n===`contact`?`find`:I(e.value)===`items`?`items`:`text`
;E(()=>{t.current&&t.current.value!==i&&(t.current.value=i)
},[i]);
let o=()=>_({[n]:t.current?.value.trim()??``,item:``},{step:!0})
;return r(`form`,{class:`find`,role:`search`,onSubmit:e=>{e.preventDefault(),o()
},children:[r(le,{}),r(`input`,{ref:t,type:`search`,dir:`auto`,maxLength:li,"aria-label":K(`${a}.label`),placeholder:K(`${a}.hint`),onInput:({currentTarget:e})=>{!e.value&&i&&o()
}}),n===`q`&&r(di,{})]})}
function di(){return r(o,{label:K(`help.title`),icon:ee,form:!0,class:`bare`,children:r(`div`,{class:`search-help`,children:[r(`dl`,{children:[`words`,`prefix`,`phrase`].map(e=>r(`div`,{children:[r(`dt`,{children:r(`code`,{children:K(`help.${e}Example`)})}),r(`dd`,{children:K(`help.${e}`)})]},e))}),r(`p`,{class:`soft`,children:K(`help.more`)})]})})}
var ea=(e,t)=>{let n=H(e,t)
;if(!n)return t;let r=new Date(`${n}T12:00:00`)
,i={day:`numeric`,month:`short`,...r.getFullYear()===new Date().getFullYear()?{}:{year:`numeric`}}
;return new Intl.DateTimeFormat(d.value,i).format(r)}
,ta=e=>e===`web`?K(`filter.web`):p(e)
;function na(e,t,r=``){switch(e){case`from`:case`to`:return K(`filter.${e}Is`,{day:r&&!ii(t)?sr(t,r):ea(e,t)});case`agent`:case`bot`:return n(t);case`queue`:return b(t);case`service`:return x(t);case`unit`:return i(t);case`channel`:return ta(t);case`tag`:return O(t);case`state`:return[`new`,`open`,`offline`,`closed`].includes(t)?K(`state.${t}`):t;case`missed_deadline`:{let e=ti.find(e=>e===t)
;return e?K(`missed.${e}`):t}case`disposition`:return l(t);case`time`:return t===`business`?K(`figure.business`):``;case`metric`:case`part`:case`of`:case`service_level`:return``;case`q`:case`contact`:case`zone`:return t}}
function ra(){let t=R(e.value).filter(([e])=>e!==q())
;return r(j,{children:t.map(([t,n])=>{let i=na(t,n)
,a=K(`filter.away`,{filter:`${K(`filter.${t}`)} ${s(i)}`})
;return r(`button`,{type:`button`,class:`chip`,"aria-label":a,title:a,onClick:()=>_(function(e,t,n){let r=t===`tag`?L(e).filter(e=>e!==n):[]
;return{[t]:r.join(`,`)}}(e.value,t,n),{step:!0}),children:[r(`span`,{dir:`auto`,children:i}),r(tn,{size:`small`})]},`${t} ${n}`)})})}
function ia({text:e}){let{contacts:t}=tr(e)
,n=C(null)
,i=()=>n.value=null
;return r(j,{children:[t.length>0&&r(`ul`,{class:`contact-hits`,"aria-label":K(`contacts.title`),children:t.map(e=>r(`li`,{children:r(`button`,{type:`button`,class:`button bare`,onClick:()=>n.value=e,children:[r(se,{}),r(`b`,{class:`cut`,dir:`auto`,children:nr(e)}),r(`span`,{class:`cut soft`,dir:`auto`,children:rr(e)})]})},e.contact_id))}),n.value&&r(N,{summary:n.value,onOpen:({session:e})=>{i(),_({open:e},{step:!0})
},onClose:i})]})}
function aa(){let t=e.value
;return r(j,{children:[r(`header`,{class:`figure-heading`,children:[r(`div`,{class:`grow`,children:[r(`p`,{class:`small-text soft`,children:K(`figure.title`)}),r(`h2`,{dir:`auto`,children:t.label??i(t.metric??``)})]}),r(v,{small:!0,onClick:()=>_(dn(`all`),{step:!0}),children:K(`figure.leave`)})]}),r(`ul`,{class:`chips`,"aria-label":K(`figure.filters`),children:R(t).map(([e,n])=>{let i=na(e,n,t.zone)
;return i&&r(`li`,{class:`chip`,dir:`auto`,children:i},`${e} ${n}`)})})]})}
var oa=[`contact`,`queue`,`service`,`state`,`disposition`,`channel`,`missed_deadline`]
,sa=8
;function ca(){return r(o,{label:K(`filter.add`),icon:ce,worded:!0,form:!0,class:`add`,children:r(ua,{held:e.value},JSON.stringify(e.value))})}
var la=()=>h.value?.agents.map(e=>({value:e.agent,label:st(e)}))??[]
;function ua({held:e}){let n=C(null)
,i=C(``)
,o=I(e)===`items`
,c=r=>{let a=new FormData(r)
,c=e=>String(a.get(e)??``).trim()
,l=c(`agent`)
,u=la()
,d=n.value===null&&l?{value:e.agent}:t(u,l)
;if(l&&u.length&&!d){i.value=K(`filter.unknown`,{name:s(l)});
return}r.closest(`[popover]`)?.hidePopover();
let f=oa.filter(e=>a.has(e)).map(e=>[e,c(e)])
;_({...Object.fromEntries(f),from:V(`from`,c(`from`)),to:V(`to`,c(`to`)),...o?{}:{agent:d?.value??l},tag:[...L(e),c(`tag`)].filter(Boolean).join(`,`),item:``},{step:!0})
}
;return r(`form`,{"aria-label":K(`filter.title`),onSubmit:e=>{e.preventDefault(),c(e.currentTarget)
},children:[r(`div`,{class:`two`,children:[r(a,{label:K(`filter.from`),name:`from`,type:`date`,defaultValue:H(`from`,e.from??``)}),r(a,{label:K(`filter.to`),name:`to`,type:`date`,defaultValue:H(`to`,e.to??``)})]}),!o&&q()===`q`&&r(a,{label:K(`filter.contact`),hint:K(`find.hint`),name:`contact`,defaultValue:e.contact??``}),!o&&A.value&&r(eo,{held:e.agent??``,text:n,trouble:i}),!o&&r(da,{held:e}),r(v,{type:`submit`,primary:!0,children:K(`filter.go`)})]})}
function da({held:e}){let t=h.value
,n=[...new Set(t?.services.flatMap(({dispositions:e})=>e))].sort((e,t)=>e.localeCompare(t))
,i=[`web`,...(t?.channels??[]).map(({channel:e})=>e)]
,a=L(e)
,o=a.length<sa?de().filter(e=>!a.includes(e)):[]
,s=K(`filter.any`)
;return r(`div`,{class:`two`,children:[r(J,{name:`queue`,held:e,any:s,all:t?.queues.map(({queue:e})=>[e,b(e)])}),r(J,{name:`service`,held:e,any:s,all:t?.services.map(({service:e})=>[e,x(e)])}),r(J,{name:`state`,held:e,any:s,all:ri.map(e=>[e,K(`state.${e}`)])}),r(J,{name:`disposition`,held:e,any:s,all:n.length?n.map(e=>[e,l(e)]):void 0}),f()&&r(j,{children:[r(J,{name:`channel`,held:e,any:s,all:i.map(e=>[e,ta(e)])}),r(J,{name:`missed_deadline`,held:e,any:s,all:ti.map(e=>[e,K(`deadline.${e}`)])})]}),o.length>0&&r(J,{name:`tag`,held:{},any:s,all:o.map(e=>[e,O(e)])})]})}
function eo({held:e,text:t,trouble:i}){let a=dt(()=>t.value?[t.value]:[])
;return r(ne,{name:`agent`,label:K(`filter.agent`),empty:a,choices:la(),text:t.value??n(e),onText:e=>{t.value=e,i.value=``
},trouble:i.value})}
function J({name:e,held:t,any:n,all:i}){let o=t[e]??``
,s=C(o)
,c=K(`filter.${e}`)
;if(!i)return r(a,{label:c,name:e,defaultValue:o});let l=i.map(([e=``,t=e])=>({value:e,label:t}))
;return o&&!l.some(e=>e.value===o)&&l.push({value:o,label:o}),r(a,{label:c,name:e,choices:l,emptyLabel:n,value:s.value,onChange:({currentTarget:e})=>s.value=e.value},l.length)}
function to({snippets:e}){return r(j,{children:e.map(({parts:e},t)=>r(`span`,{class:`snippet`,dir:`auto`,children:e.map(({text:e,match:t},n)=>t?r(`mark`,{children:e},n):e)},t))})}
var no=(e,t)=>e.isActive(t)||!!e.board.value?.open.some(e=>e.session===t&&e.agent)
;function ro({desk:t,head:n,contribution:i}){let{contact:a,identity:o,started:s,disposition:c,snippets:u}=n
,d=ni(e.value)
,f=a.customer&&et(`customer.numbered`,{number:a.customer})
,p={alias:a.email||a.phone||o||f||Object.values(a)[0]||``,time:d?sr(s,d):g(s),result:i||l(c??``),snippets:!!u?.length&&r(to,{snippets:u})}
,m=M(n)
,h=m.status===`wrap_up`&&!no(t,n.session)
;return r(cn,{desk:t,entry:h?{...m,status:`closed`}:m,found:p})}
function io({found:{item:t,at:n,contact_name:i,snippets:a}}){let o=e.value.item===t.item_id
;return r(`li`,{children:r(`a`,{class:`line hit ${o?`here`:``}`,"aria-current":o?`true`:void 0,...ut({item:t.item_id,open:``}),children:[r(c,{}),r(`b`,{class:`cut`,dir:`auto`,children:t.title}),r(`span`,{class:`time`,children:g(n)}),a.length>0?r(to,{snippets:a}):r(`span`,{class:`last cut`,dir:`auto`,children:t.text}),r(`span`,{class:`details`,children:[r(`span`,{class:`cut grow`,dir:`auto`,children:i}),P(t.kind)]})]})})}
var ao=500
,oo=1e6
,Y=k(null)
;async function X(e){for(let t=1
;;t+=1){let n={Authorization:`Bearer ${nt.peek()?.token??``}`}
,r=await fetch(new URL(e,ct),{headers:n}).catch(()=>null)
;if(r?.ok)return r;if(r&&r.status<500&&r.status!==429)throw new w(r.status,await r.json().catch(()=>null));if(t===8)throw new w(r?.status??0);await re(250*2**t)
}}
var so=e=>X(`${e}&bom=true`).catch(t=>t instanceof w&&!t.retryable?X(e):Promise.reject(t))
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
function ts(){let t=C(!1)
,n=n=>{t.value=!1,uo(e.value,n).catch(()=>t.value=!0)
}
;return Y.value?r(`span`,{class:`row`,role:`status`,children:[K(`save.goes`,{count:Y.value.rows}),r(v,{bare:!0,small:!0,onClick:()=>Y.value=null,children:K(`save.stop`)})]}):r(j,{children:[t.value&&r(`span`,{role:`alert`,children:K(`save.failed`)}),r(o,{label:K(`save.title`),icon:y,worded:!0,children:[r(v,{bare:!0,onClick:()=>n(`csv`),children:K(`save.csv`)}),r(v,{bare:!0,onClick:()=>n(`json`),children:K(`save.json`)})]})]})}
function ns(){return r(`fieldset`,{class:`switch views`,children:[r(`legend`,{class:`unseen`,children:K(`view.title`)}),[`conversations`,`items`].map(t=>r(`label`,{children:[r(`input`,{type:`radio`,name:`view`,checked:I(e.value)===t,onChange:()=>_({tab:t===`items`?t:``,item:``},{step:!0})}),K(`view.${t}`)]},t))]})}
function rs(t){let n=tt(()=>new ci,[])
;return E(()=>(G.value=n,()=>{G.value=null
}),[]),E(()=>{n.state.peek()!==`asks`&&n.reload()
},[e.value.q?nn.value:0,t.bulk.total.value&&t.lists.revision.value]),E(()=>{W(e.value)||n.search(e.value)
},[e.value]),E(()=>un(()=>t.bulk.selected.peek().length>0||void n.refresh(),ln),[]),D(()=>{t.lists.viewRows.value=n.results.value.flatMap(e=>`head`in e?[M(e.head)]:[])
},[n.results.value]),n}
function is({desk:t}){let n=rs(t)
,i=!W(e.value)
,a=i?n.results.value:[]
,o=I(e.value)
,s=function(e){let t=it(async()=>e?S(`GET /v1/statistics/metrics`,{}):null,e).data.value
;return t?[...t.metrics,...t.breakdowns].find(({name:t})=>t===e)?.unit:void 0}(e.value.metric??``)
;return r(`section`,{class:`finder`,"aria-label":K(`finds.title`),children:[r(o===`figure`?aa:as,{}),r(`div`,{class:`count-line`,children:[r(`span`,{role:`status`,children:i&&ss(n)}),a.length>0&&o===`conversations`&&r(ts,{})]}),r(`div`,{role:`status`,children:[on.value&&r(`p`,{class:`notice`,children:K(`sample`)}),n.completeFrom.value&&r(`p`,{class:`notice`,children:K(`finds.incomplete`,{time:g(n.completeFrom.value)})}),n.unlisted.value>0&&r(`p`,{class:`notice`,children:K(`figure.unlisted`,{count:n.unlisted.value})})]}),r(`div`,{class:`roll-list`,children:[r(cs,{finds:n}),r(`ul`,{children:a.map(e=>`head`in e?r(ro,{desk:t,head:e.head,contribution:e.share&&or(e.share,s)},e.id):r(io,{found:e.found},e.id))}),i&&n.state.value===`more`&&r(ls,{finds:n})]})]})}
function as(){let{q:t,contact:n}=e.value
,i=I(e.value)===`items`
;return r(j,{children:[r(ui,{}),(i||f()&&A.value)&&r(ns,{}),f()&&!i&&r(ia,{text:n??t??``}),r(`div`,{class:`chips`,children:[r(ra,{}),r(ca,{})]})]})}
var os=1e4
;function ss({state:t,results:n,total:r,isMinimum:i,isSlow:a}){let o=n.value.length
;if(t.value===`asks`)return K(a.value?`finds.slow`:`finds.asks`);if(o===0)return``;let s=t.value===`all`?o:r.value
;return s===null?K(`finds.some`,{count:o}):i.value&&t.value!==`all`?K(`finds.least`,{count:Math.max(o,Math.min(s,os))}):K(I(e.value)===`items`?`items.all`:`finds.all`,{count:s})}
function cs({finds:t}){let n=I(e.value)
,i=R(e.value).length>0
,a=i&&n!==`figure`&&r(v,{onClick:()=>_(Object.fromEntries(F[n].map(e=>[e,``])),{step:!0}),children:K(`filter.allAway`)})
;if(W(e.value))return r(Q,{title:K(`finds.backwards`),how:K(`finds.backwardsHow`),more:a});if(t.state.value===`refused`){let{detail:e=``,title:n=``,code:i,field:o}=t.refusal.value??{}
;if(i===`search_unavailable`){let e=r(v,{onClick:()=>void t.reload(),children:K(`sheet.again`)})
;return r(Q,{title:K(`finds.unavailable`),how:K(`finds.unavailableHow`),more:e})}let c=K(`finds.refusedHow`,{detail:s((e||n).replace(/\.$/,``))})
,l=i===`malformed_query`&&o===`q`?K(`finds.badText`):c
;return r(Q,{title:K(`finds.refused`),how:l,more:a})}if(t.state.value!==`all`||t.results.value.length>0)return null;let o=i?`none`:`empty`
,c=n===`items`?`items`:`finds`
,l=n===`figure`?`figure.noneHow`:e.value.q?`text.noneHow`:`${c}.${o}How`
;return r(Q,{title:K(`${c}.${o}`),how:K(l),more:a})}
function Q({title:e,how:t,more:n}){return r(`div`,{class:`empty`,role:`status`,children:[r(`p`,{children:r(`b`,{children:e})}),r(`p`,{children:t}),n]})}
function ls({finds:e}){let t=oe(null)
;return E(()=>{if(!t.current)return;let n=new IntersectionObserver(([t])=>{t?.isIntersecting&&e.more()
})
;return n.observe(t.current),()=>n.disconnect()},[]),r(`div`,{ref:t,class:`more`,children:r(v,{bare:!0,onClick:()=>void e.more(),children:K(`finds.more`)})})}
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
function oc(e,t){E(()=>{let n=document.querySelector(`main .sheet`)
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
function sc(){let t=G.value?.results.value.find(({id:t})=>t===e.value.item)
,n=t&&`found`in t?t.found:void 0
;return r(`section`,{class:`sheet wide`,"aria-label":K(`items.sheet`),children:n?r(cc,{found:n},n.item.item_id):r(`div`,{class:`empty`,role:`status`,children:r(`p`,{children:K(`items.choose`)})})})}
function cc({found:{item:e,at:t,contact_id:n,contact_name:i,snippets:a}}){let o=C(!1)
,s=()=>o.value=!1
;return oc(`.item-text`,a.flatMap(nc)),r(j,{children:[r(`header`,{children:[r(v,{bare:!0,small:!0,class:`back`,iconLabel:K(`sheet.back`),onClick:()=>_({item:``}),children:r(ot,{class:`back-arrow`})}),r(`h2`,{class:`cut`,dir:`auto`,children:i||K(`finds.customer`)}),r(`span`,{class:`soft cut grow`,children:[P(e.kind),m(t),te(t)].join(`, `)}),r(v,{bare:!0,icon:se,onClick:()=>o.value=!0,children:K(`contacts.open`)})]}),r(`article`,{class:`item-text`,tabIndex:0,children:[r(`h3`,{dir:`auto`,children:e.title}),r(`p`,{dir:`auto`,children:r(ir,{text:[e.text,e.url].filter(Boolean).join(`

`)})})]}),o.value&&r(N,{summary:{contact_id:n,names:i?[i]:[],identifiers:[]},onOpen:({session:e})=>{s(),_({tab:``,item:``,open:e},{step:!0})
},onClose:s})]})}
var lc=[`message`,`note`,`notice`]
;function uc({model:e,pinned:t},n){let{session:r}=e
,{seqs:i=[],words:a=[]}=it(async()=>n?S(`GET /v1/records/{session}/matches`,{path:{session:r},query:{q:n}}):null,`${r} ${n}`).data.value??{}
,o=new Set(e.events.value.filter(({type:e})=>lc.includes(e)).map(({seq:e})=>e))
,s=i.filter(e=>o.has(e))
,c=C(0)
,l=s[c.value]
;oc([`header h2`,...s.map(e=>`[data-seq="${e}"]`)].join(),a),E(()=>{c.value=0
},[n]),E(()=>{let e=document.querySelector(`.sheet [data-seq="${l}"]`)
;return e?.setAttribute(`aria-current`,`true`),e?.scrollIntoView({block:`center`}),()=>e?.removeAttribute(`aria-current`)},[l,t.value>0]);
let u=e=>c.value=(c.value+e+s.length)%s.length
,[d=1/0]=s
,f=2*e.events.value.filter(e=>e.seq>=d).length
;return{count:s.length,index:c.value,rows:f,move:u}}
function dc({one:e,q:t}){let{count:n,index:i,rows:a,move:o}=uc(e,t)
;return D(()=>(e.pinned.value=a,()=>{e.pinned.value=0
}),[a]),n===0?null:r(`div`,{class:`match-steps`,children:[r(`span`,{role:`status`,children:K(`match.position`,{index:i+1,count:n})}),r(v,{bare:!0,small:!0,class:`previous`,icon:u,iconLabel:K(`match.previous`),disabled:n<2,onClick:()=>o(-1)}),r(v,{bare:!0,small:!0,icon:u,iconLabel:K(`match.next`),disabled:n<2,onClick:()=>o(1)})]})}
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
function tl({one:{session:e,model:t,facts:n}}){let{error:i,run:a}=ue()
;return r(`section`,{class:`record`,children:[r(`h2`,{children:[K(`sheet.title`),sn(t.events.value)&&r(`span`,{class:`chip sample`,children:K(`sample`)})]}),n.value.isClosed&&r(nl,{all:el(t.events.value)}),r(`div`,{class:`contact-actions`,children:[r(o,{label:K(`save.title`),icon:y,worded:!0,children:[`json`,`xml`].map(t=>r(v,{bare:!0,onClick:()=>void a(()=>es(e,t)),children:K(`save.one`,{kind:t.toUpperCase()})},t))}),r(er,{of:{session:e}}),r(rn,{model:t})]}),r(lt,{text:i.value})]})}
function nl({all:e}){let t=e=>e.map(e=>s(n(e))).join(`, `)
,[i,a]=[t(e.agents),t(e.coaches)]
,o=[[K(`sum.waited`),e.waited!==null&&T(e.waited)],[K(`sum.talked`),e.talked!==null&&T(e.talked)],[K(`sum.result`),l(e.result)],[K(`sum.by`),a?K(`sum.coached`,{agents:i,coaches:a}):i]].filter(([,e])=>e)
;return o.length===0?null:r(`dl`,{class:`facts figures`,children:o.map(([e,t])=>r(`div`,{children:[r(`dt`,{children:e}),r(`dd`,{dir:`auto`,children:t})]},e))})}
export{is as Finder,sc as ItemSheet,dc as Matches,tl as RecordDetails};
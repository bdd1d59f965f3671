import{$ as e,An as t,At as n,C as r,Cn as i,Dr as a,E as o,En as s,Er as c,F as l,Gn as u,Hr as d,In as f,It as ee,J as te,Kr as p,Mr as m,Nn as h,Nt as g,O as ne,Or as _,Pt as v,Qt as re,Rr as y,S as ie,Sn as ae,T as oe,Ur as se,Ut as ce,Wn as le,Xn as ue,Yt as de,_n as b,_t as x,b as et,cr as tt,en as nt,gn as S,gr as C,gt as w,hr as rt,ir as it,it as at,jn as T,kr as E,lr as D,lt as ot,qr as O,rr as k,rt as st,tn as ct,tr as lt,w as A,xr as ut,yn as dt,zn as j,zr as en}from"./shared.js";import{i as tn,m as nn,p as rn,r as an}from"./channels.js";import{c as on,l as sn,m as cn,p as ln,v as un}from"./work.js";import{f as dn,l as er,t as tr}from"./contacts.js";import{n as nr,r as rr,t as ir}from"./labels.js";import{w as ar}from"./talk.js";function or(e,t,n){if(e.startsWith(`longest_`))return t.numerator>=n.numerator?t:n;let r=t.numerator+n.numerator
,i=(t.denominator??0)+(n.denominator??0)
;return t.denominator===void 0&&n.denominator===void 0?{numerator:r}:{numerator:r,denominator:i}}
function sr({numerator:e,denominator:t=1},n){let r=e/t
;if(!n||!Number.isFinite(r)||n===`count`&&r===1)return``;if(n===`milliseconds`)return te(r/1e3);let i=n===`ratio`?`percent`:`decimal`
;return new Intl.NumberFormat(E.value,{style:i,maximumFractionDigits:1}).format(r)}
function cr(e,t){try{return new Intl.DateTimeFormat(E.value,{dateStyle:`medium`,timeStyle:`short`,timeZone:t}).format(new Date(e))}catch{return e}}
var lr=20
;async function M(e,t,n){let r={limit:t.has(`q`)?lr:50,...n?{cursor:n}:{}}
,i={...Object.fromEntries(t),...r}
,a={...i,exact_total:!1}
;switch(e){case`conversations`:{let{records:e,erased:t,...n}=await j(`GET /v1/records`,{query:a})
;return{...n,results:e.map(e=>({id:e.session,head:e}))}}case`items`:{let{items:e,...t}=await j(`GET /v1/contacts/items`,{query:a})
;return{...t,results:e.map(e=>({id:e.item.item_id,found:e}))}}case`figure`:{let e={metric:``,from:``,to:``,...i}
,{conversations:t,...n}=await j(`GET /v1/statistics/conversations`,{query:e})
;return{...n,results:t.map(({record:e,...t})=>({id:e.session,head:e,share:t}))}}}}
function ur(e,t,n){let r=new Map(e.map(e=>[e.id,e]))
;for(let e
 of t){let t=r.get(e.id)
;t?`head`in t&&t.share&&`head`in e&&e.share&&r.set(e.id,{...t,share:or(n,t.share,e.share)}):r.set(e.id,e)
}return n?[...r.values()].sort((e,t)=>N(t)-N(e)):[...r.values()]}
var N=e=>Date.parse(`head`in e?e.head.started:e.found.at)
,P=[`agent`,`queue`,`service`,`channel`,`tag`,`missed_deadline`]
,F={conversations:[`q`,`from`,`to`,`contact`,...P,`state`,`disposition`],items:[`q`,`from`,`to`],figure:[`metric`,`part`,`of`,`from`,`to`,`zone`,`time`,`service_level`,`unit`,`bot`,...P]}
,I=[`first`,`next`,`idle`,`none`]
,L=({metric:e,tab:t})=>e?`figure`:t===`items`?`items`:`conversations`
,dr=e=>L(e)===`figure`&&e.zone||``
,R=({tag:e=``})=>[...new Set(e.split(`,`))].filter(Boolean)
;function z(e){let t=t=>t===`tag`?R(e):[e[t]??``].filter(Boolean)
;return F[L(e)].flatMap(e=>t(e).map(t=>[e,t]))}
var ei=[`open`,`offline`,`closed`]
,B=/^\d{4}-\d{2}-\d{2}$/
,ti=e=>B.test(e)
;function ni(e,t=0){if(!B.test(e))return null;let[n=0,r=0,i=0]=e.split(`-`).map(Number)
,a=new Date(n,r-1,i+t)
;return Number.isNaN(a.getTime())?null:a}
function V(e){let t=e=>String(e).padStart(2,`0`)
;return`${String(e.getFullYear()).padStart(4,`0`)}-${t(e.getMonth()+1)}-${t(e.getDate())}`}
function ri(e){let t=e=>String(Math.floor(e)).padStart(2,`0`)
,n=-e.getTimezoneOffset()
,r=`${n<0?`-`:`+`}${t(Math.abs(n)/60)}:${t(Math.abs(n)%60)}`
;return`${V(e)}T${t(e.getHours())}:${t(e.getMinutes())}:${t(e.getSeconds())}${r}`}
function H(e,t){let n=ni(t,+(e===`to`))
;return n?ri(n):``}
function U(e,t){if(B.test(t))return t;let n=new Date(t)
;return Number.isNaN(n.getTime())?``:V(e===`to`?new Date(n.getTime()-1):n)}
function ii(e){let t=e.trim()
,[,n,r]=t.match(/^([\w.-]+)\s*=\s*(.+)$/s)??[]
;return n&&r?[n,r]:t.includes(`@`)?[`email`,t]:/^[+\d][\d\s()/-]{4,}$/.test(t)?[`phone`,t]:[`name`,t]}
function ai(e){let t=new URLSearchParams
,n=L(e)!==`figure`
;for(let r
 of F[L(e)]){let i=e[r]
;if(i){if(r===`contact`){let[e,n]=ii(i)
;t.set(`contact.${e}`,n)
}else n&&B.test(i)&&(r===`from`||r===`to`)?t.set(r,H(r,i)):t.set(r,i)
}}return t}
function W({from:e,to:t}){return!!e&&!!t&&Date.parse(t)<=Date.parse(e)&&!(B.test(t)&&t===e)}
var oi=class{constructor(){this.results=y([]),this.state=y(`asks`),this.refusal=y(null),this.total=y(null),this.isMinimum=y(!1),this.completeFrom=y(``),this.unlisted=y(0),this.isSlow=y(!1),this.view=`conversations`,this.asked=``,this.cursor=null,this.turn=0
}
async search(e){let[t,n]=[L(e),ai(e).toString()]
;t===this.view&&n===this.asked&&this.turn>0&&this.state.peek()!==`refused`||(t!==this.view&&(this.results.value=[]),this.view=t,this.asked=n,await this.reload())
}
async reload(){this.cursor=null,await this.load()
}
async refresh(){let{turn:e}=this
;if(this.view!==`conversations`||this.asked||this.results.peek().length>50||this.state.peek()===`asks`)return;let t=await M(this.view,new URLSearchParams,null).catch(()=>null)
;t&&e===this.turn&&(this.results.value=t.results,this.cursor=t.cursor,this.state.value=t.cursor?`more`:`all`)
}
async more(){this.state.peek()===`more`&&await this.load()
}
async load(){this.turn+=1;
let{turn:e,cursor:t,view:n}=this
,r=new URLSearchParams(this.asked)
;this.state.value=`asks`;
try{let i=await it(()=>M(n,r,t),t=>{if(e!==this.turn||t.code===`search_unavailable`)throw t;this.isSlow.value=!0
})
;if(e!==this.turn)return;this.results.value=ur(t?this.results.peek():[],i.results,r.get(`metric`)??``),t||(this.total.value=i.total??null),t||(this.isMinimum.value=i.total_is_minimum??!1),this.unlisted.value=(t?this.unlisted.peek():0)+(i.erased??0)+(i.hidden??0),this.completeFrom.value=i.complete_from??``,this.cursor=i.cursor,this.state.value=i.cursor?`more`:`all`,this.refusal.value=null
}catch(t){if(!(t instanceof k)||e!==this.turn)return;t.status===401&&ue(t.code),this.refusal.value=t.details,this.results.value=[],this.completeFrom.value=``,this.unlisted.value=0,this.state.value=`refused`
}finally{e===this.turn&&(this.isSlow.value=!1)
}}
}
,G=y(null)
,K=a({"find.label":`Search by customer`,"find.hint":`Exact email, phone or name`,"filter.add":`Filter`,"filter.title":`Filter conversations`,"filter.from":`From`,"filter.to":`To (inclusive)`,"filter.agent":`Agent`,"filter.queue":`Queue`,"filter.service":`Service`,"filter.state":`Status`,"filter.disposition":`Outcome`,"filter.contact":`Customer`,"filter.any":`Any`,"filter.go":`Search`,"filter.away":`Remove filter: {filter}`,"filter.allAway":`Clear filters`,"filter.unknown":`No match for “{name}”. Choose from the list.`,"filter.fromIs":`From {day}`,"filter.toIs":`To {day}`,"state.new":`New`,"state.open":`Open`,"state.offline":`Wrap-up`,"state.closed":`Completed`,"finds.title":`Search results`,"finds.some":`{count} loaded, newest first`,"finds.least":`At least {count} results, newest first`,"finds.all":{one:`{count} conversation`,other:`{count} conversations, newest first`},"finds.asks":`Searching…`,"finds.slow":`The server is not responding. Retrying…`,"finds.more":`Show more`,"finds.none":`No matching conversations.`,"finds.noneHow":`Remove a filter or widen the date range.`,"finds.empty":`No conversations yet.`,"finds.emptyHow":`Conversations appear here as soon as they start.`,"finds.refused":`The search is invalid.`,"finds.refusedHow":`{detail}. Change or remove that filter.`,"finds.backwards":`The end date is before the start date.`,"finds.backwardsHow":`Swap the dates or remove one.`,"finds.customer":`Customer`,"save.title":`Export`,"save.csv":`All results as CSV`,"save.json":`All results as JSON`,"save.one":`Transcript as {kind}`,"save.goes":`{count} rows exported`,"save.stop":`Cancel`,"save.failed":`Export failed. Try again in a moment.`,"sheet.title":`This conversation`,"sheet.again":`Retry`,"sheet.back":`Back to list`,"sum.waited":`Wait time`,"sum.talked":`Duration`,"sum.result":`Outcome`,"sum.by":`Handled by`,"sum.coached":`{agents}, coached by {coaches}`,"contacts.title":`Contacts`,"contacts.open":`Contact`,"text.label":`Search conversations`,"text.hint":`Search all conversations`,"text.noneHow":`Check the spelling, use fewer words, or end a word with * to find its other forms.`,"help.title":`Search tips`,"help.wordsExample":`broken lid`,"help.words":`Both words, anywhere in the conversation`,"help.prefixExample":`refun*`,"help.prefix":`Words that begin with these letters`,"help.phraseExample":`"order number"`,"help.phrase":`This exact phrase, within one message`,"help.more":`Case and accents are ignored. Notes, file names and contact details are searched too. New messages in an open conversation can take five minutes to appear.`,"finds.badText":`Enter at least one letter or digit and at most 64 words. A * must follow at least two characters.`,"finds.incomplete":`The search index is complete from {time}. Older results may be missing.`,"finds.unavailable":`Search is unavailable.`,"finds.unavailableHow":`No server has a search index at the moment. You can still filter by date, customer, agent or queue.`,"match.position":`Match {index} of {count}`,"match.previous":`Previous match`,"match.next":`Next match`,sample:`Sample data`,"filter.channel":`Channel`,"filter.web":`Web chat`,"filter.tag":`Tag`,"filter.missed_deadline":`Missed deadline`,"deadline.first":`First reply`,"deadline.next":`Next reply`,"deadline.idle":`Idle agent`,"deadline.none":`None`,"missed.first":`First reply late`,"missed.next":`Next reply late`,"missed.idle":`Agent idle`,"missed.none":`No missed deadline`,"view.title":`Search in`,"view.conversations":`Conversations`,"view.items":`Other interactions`,"items.label":`Search other interactions`,"items.hint":`Words in calls, emails and tickets`,"items.all":{one:`{count} interaction`,other:`{count} interactions, newest first`},"items.none":`No matching interactions.`,"items.noneHow":`Remove a filter or widen the date range.`,"items.empty":`No other interactions yet.`,"items.emptyHow":`Calls, emails and tickets appear here when another system adds them to a contact.`,"items.sheet":`Interaction`,"items.choose":`Select an interaction to view it.`,"figure.title":`Conversations behind the figure`,"figure.filters":`Filters of the report`,"figure.business":`Business hours`,"figure.leave":`Search all`,"figure.noneHow":`No conversation that you can read counts toward this figure.`,"figure.unlisted":{one:`{count} more conversation counts toward this figure, but it was erased or you cannot open it.`,other:`{count} more conversations count toward this figure, but they were erased or you cannot open them.`}},{de:()=>c(()=>import(`./search-de.js`),[],import.meta.url)})
,si=1e3
,q=()=>i.value&&!s()?`contact`:`q`
;function ci(){let e=d(null)
,t=q()
,n=A.value[t]??``
,i=t===`contact`?`find`:L(A.value)===`items`?`items`:`text`
;p(()=>{e.current&&e.current.value!==n&&(e.current.value=n)
},[n]);
let a=()=>r({[t]:e.current?.value.trim()??``,item:``},{step:!0})
;return S(`form`,{class:`find`,role:`search`,onSubmit:e=>{e.preventDefault(),a()
},children:[S(ct,{}),S(`input`,{ref:e,type:`search`,dir:`auto`,maxLength:si,"aria-label":K(`${i}.label`),placeholder:K(`${i}.hint`),onInput:({currentTarget:e})=>{!e.value&&n&&a()
}}),t===`q`&&S(li,{})]})}
function li(){return S(l,{label:K(`help.title`),icon:ce,form:!0,class:`bare`,children:S(`div`,{class:`search-help`,children:[S(`dl`,{children:[`words`,`prefix`,`phrase`].map(e=>S(`div`,{children:[S(`dt`,{children:S(`code`,{children:K(`help.${e}Example`)})}),S(`dd`,{children:K(`help.${e}`)})]},e))}),S(`p`,{class:`soft`,children:K(`help.more`)})]})})}
var ui=(e,t)=>{let n=U(e,t)
;if(!n)return t;let r=new Date(`${n}T12:00:00`)
,i={day:`numeric`,month:`short`,...r.getFullYear()===new Date().getFullYear()?{}:{year:`numeric`}}
;return new Intl.DateTimeFormat(E.value,i).format(r)}
,di=e=>e===`web`?K(`filter.web`):ae(e)
;function ea(e,n,r=``){switch(e){case`from`:case`to`:return K(`filter.${e}Is`,{day:r&&!ti(n)?cr(n,r):ui(e,n)});case`agent`:case`bot`:return b(n);case`queue`:return t(n);case`service`:return h(n);case`unit`:return D(n);case`channel`:return di(n);case`tag`:return f(n);case`state`:return[`new`,`open`,`offline`,`closed`].includes(n)?K(`state.${n}`):n;case`missed_deadline`:{let e=I.find(e=>e===n)
;return e?K(`missed.${e}`):n}case`disposition`:return T(n);case`time`:return n===`business`?K(`figure.business`):``;case`metric`:case`part`:case`of`:case`service_level`:return``;case`q`:case`contact`:case`zone`:return n}}
function ta(){let e=z(A.value).filter(([e])=>e!==q())
;return S(O,{children:e.map(([e,t])=>{let i=ea(e,t)
,a=K(`filter.away`,{filter:`${K(`filter.${e}`)} ${_(i)}`})
;return S(`button`,{type:`button`,class:`chip`,"aria-label":a,title:a,onClick:()=>r(function(e,t,n){let r=t===`tag`?R(e).filter(e=>e!==n):[]
;return{[t]:r.join(`,`)}}(A.value,e,t),{step:!0}),children:[S(`span`,{dir:`auto`,children:i}),S(n,{size:`small`})]},`${e} ${t}`)})})}
function na({text:e}){let{contacts:t}=tr(e)
,n=m(null)
,i=()=>n.value=null
;return S(O,{children:[t.length>0&&S(`ul`,{class:`contact-hits`,"aria-label":K(`contacts.title`),children:t.map(e=>S(`li`,{children:S(`button`,{type:`button`,class:`button bare`,onClick:()=>n.value=e,children:[S(de,{}),S(`b`,{class:`cut`,dir:`auto`,children:nr(e)}),S(`span`,{class:`cut soft`,dir:`auto`,children:ir(e)})]})},e.contact_id))}),n.value&&S(dn,{summary:n.value,onOpen:({session:e})=>{i(),r({open:e},{step:!0})
},onClose:i})]})}
function ra(){let e=A.value
;return S(O,{children:[S(`header`,{class:`figure-heading`,children:[S(`div`,{class:`grow`,children:[S(`p`,{class:`small-text soft`,children:K(`figure.title`)}),S(`h2`,{dir:`auto`,children:e.label??D(e.metric??``)})]}),S(w,{small:!0,onClick:()=>r(un(`all`),{step:!0}),children:K(`figure.leave`)})]}),S(`ul`,{class:`chips`,"aria-label":K(`figure.filters`),children:z(e).map(([t,n])=>{let r=ea(t,n,e.zone)
;return r&&S(`li`,{class:`chip`,dir:`auto`,children:r},`${t} ${n}`)})})]})}
var ia=[`contact`,`queue`,`service`,`state`,`disposition`,`channel`,`missed_deadline`]
,aa=8
;function oa(){return S(l,{label:K(`filter.add`),icon:re,worded:!0,form:!0,class:`add`,children:S(sa,{held:A.value},JSON.stringify(A.value))})}
var J=()=>i.value?.agents.map(e=>({value:e.agent,label:et(e)}))??[]
;function sa({held:e}){let t=m(null)
,n=m(``)
,i=L(e)===`items`
,a=a=>{let o=new FormData(a)
,s=e=>String(o.get(e)??``).trim()
,c=s(`agent`)
,l=J()
,u=t.value===null&&c?{value:e.agent}:ne(l,c)
;if(c&&l.length&&!u){n.value=K(`filter.unknown`,{name:_(c)});
return}a.closest(`[popover]`)?.hidePopover();
let d=ia.filter(e=>o.has(e)).map(e=>[e,s(e)])
;r({...Object.fromEntries(d),from:H(`from`,s(`from`)),to:H(`to`,s(`to`)),...i?{}:{agent:u?.value??c},tag:[...R(e),s(`tag`)].filter(Boolean).join(`,`),item:``},{step:!0})
}
;return S(`form`,{"aria-label":K(`filter.title`),onSubmit:e=>{e.preventDefault(),a(e.currentTarget)
},children:[S(`div`,{class:`two`,children:[S(x,{label:K(`filter.from`),name:`from`,type:`date`,defaultValue:U(`from`,e.from??``)}),S(x,{label:K(`filter.to`),name:`to`,type:`date`,defaultValue:U(`to`,e.to??``)})]}),!i&&q()===`q`&&S(x,{label:K(`filter.contact`),hint:K(`find.hint`),name:`contact`,defaultValue:e.contact??``}),!i&&le.value&&S(la,{held:e.agent??``,text:t,trouble:n}),!i&&S(ca,{held:e}),S(w,{type:`submit`,primary:!0,children:K(`filter.go`)})]})}
function ca({held:e}){let n=i.value
,r=[...new Set(n?.services.flatMap(({dispositions:e})=>e))].sort((e,t)=>e.localeCompare(t))
,a=[`web`,...(n?.channels??[]).map(({channel:e})=>e)]
,o=R(e)
,c=o.length<aa?dt().filter(e=>!o.includes(e)):[]
,l=K(`filter.any`)
;return S(`div`,{class:`two`,children:[S(Y,{name:`queue`,held:e,any:l,all:n?.queues.map(({queue:e})=>[e,t(e)])}),S(Y,{name:`service`,held:e,any:l,all:n?.services.map(({service:e})=>[e,h(e)])}),S(Y,{name:`state`,held:e,any:l,all:ei.map(e=>[e,K(`state.${e}`)])}),S(Y,{name:`disposition`,held:e,any:l,all:r.length?r.map(e=>[e,T(e)]):void 0}),s()&&S(O,{children:[S(Y,{name:`channel`,held:e,any:l,all:a.map(e=>[e,di(e)])}),S(Y,{name:`missed_deadline`,held:e,any:l,all:I.map(e=>[e,K(`deadline.${e}`)])})]}),c.length>0&&S(Y,{name:`tag`,held:{},any:l,all:c.map(e=>[e,f(e)])})]})}
function la({held:e,text:t,trouble:n}){let r=ie(()=>t.value?[t.value]:[])
;return S(o,{name:`agent`,label:K(`filter.agent`),empty:r,choices:J(),text:t.value??b(e),onText:e=>{t.value=e,n.value=``
},trouble:n.value})}
function Y({name:e,held:t,any:n,all:r}){let i=t[e]??``
,a=m(i)
,o=K(`filter.${e}`)
;if(!r)return S(x,{label:o,name:e,defaultValue:i});let s=r.map(([e=``,t=e])=>({value:e,label:t}))
;return i&&!s.some(e=>e.value===i)&&s.push({value:i,label:i}),S(x,{label:o,name:e,choices:s,emptyLabel:n,value:a.value,onChange:({currentTarget:e})=>a.value=e.value},s.length)}
function ua({snippets:e}){return S(O,{children:e.map(({parts:e},t)=>S(`span`,{class:`snippet`,dir:`auto`,children:e.map(({text:e,match:t},n)=>t?S(`mark`,{children:e},n):e)},t))})}
var da=(e,t)=>e.isActive(t)||!!e.board.value?.open.some(e=>e.session===t&&e.agent)
;function eo({desk:e,head:t,contribution:n}){let{contact:r,identity:i,started:a,disposition:o,snippets:s}=t
,c=dr(A.value)
,l={alias:r.email||r.phone||i||Object.values(r)[0]||``,time:c?cr(a,c):C(a),result:n||T(o??``),snippets:!!s?.length&&S(ua,{snippets:s})}
,u=cn(t)
,d=u.status===`wrap_up`&&!da(e,t.session)
;return S(ln,{desk:e,entry:d?{...u,status:`closed`}:u,found:l})}
function to({found:{item:e,at:t,contact_name:n,snippets:r}}){let i=A.value.item===e.item_id
;return S(`li`,{children:S(`a`,{class:`line hit ${i?`here`:``}`,"aria-current":i?`true`:void 0,...oe({item:e.item_id,open:``}),children:[S(ee,{}),S(`b`,{class:`cut`,dir:`auto`,children:e.title}),S(`span`,{class:`time`,children:C(t)}),r.length>0?S(ua,{snippets:r}):S(`span`,{class:`last cut`,dir:`auto`,children:e.text}),S(`span`,{class:`details`,children:[S(`span`,{class:`cut grow`,dir:`auto`,children:n}),rr(e.kind)]})]})})}
var no=500
,ro=1e6
,X=y(null)
;async function Z(e){for(let t=1
;;t+=1){let n={Authorization:`Bearer ${u.peek()?.token??``}`}
,r=await fetch(new URL(e,lt),{headers:n}).catch(()=>null)
;if(r?.ok)return r;if(r&&r.status<500&&r.status!==429)throw new k(r.status,await r.json().catch(()=>null));if(t===8)throw new k(r?.status??0);await tt(250*2**t)
}}
var io=e=>Z(`${e}&bom=true`).catch(t=>t instanceof k&&!t.retryable?Z(e):Promise.reject(t))
;function Q(e,t,n){let r=URL.createObjectURL(new Blob(e,{type:t}))
;Object.assign(document.createElement(`a`),{href:r,download:n}).click(),setTimeout(()=>URL.revokeObjectURL(r),6e4)
}
var ao=e=>e.slice(e.indexOf(`
`)+1)
,oo=e=>e.split(`
`).length-1
;async function so(e,t){X.value={rows:0};
let n=ai(e)
;n.set(`limit`,String(no)),n.set(`format`,t),n.set(`exact_total`,`false`);
let r=[]
;try{for(let e=null
,i=!0
;i||e;i=!1){e&&n.set(`cursor`,e);
let a=await(i&&t===`csv`?io:Z)(`v1/records?${n}`)
,o
;if(X.value===null)return!1;if(t===`csv`){let t=await a.text()
;r.push(i?`﻿${t}`:ao(t)),o=oo(t)-1,e=a.headers.get(`x-next-cursor`)
}else{let t=await a.json()
;r.push(...t.records.map(e=>JSON.stringify(e))),o=t.records.length,e=t.cursor
}if(X.value={rows:X.value.rows+o},X.value.rows>=ro)break}return t===`csv`?Q(r,`text/csv;charset=utf-8`,`conversations.csv`):Q([`[
`,r.join(`,
`),`
]
`],`application/json`,`conversations.json`),!0}finally{X.value=null
}}
async function co(e,t){let n=await Z(`v1/records/${e}/transcript?format=${t}`)
;Q([await n.text()],n.headers.get(`Content-Type`)??``,`conversation-${e}.${t}`)
}
function lo(){let e=m(!1)
,t=t=>{e.value=!1,so(A.value,t).catch(()=>e.value=!0)
}
;return X.value?S(`span`,{class:`row`,role:`status`,children:[K(`save.goes`,{count:X.value.rows}),S(w,{bare:!0,small:!0,onClick:()=>X.value=null,children:K(`save.stop`)})]}):S(O,{children:[e.value&&S(`span`,{role:`alert`,children:K(`save.failed`)}),S(l,{label:K(`save.title`),icon:v,worded:!0,children:[S(w,{bare:!0,onClick:()=>t(`csv`),children:K(`save.csv`)}),S(w,{bare:!0,onClick:()=>t(`json`),children:K(`save.json`)})]})]})}
function uo(){return S(`fieldset`,{class:`switch views`,children:[S(`legend`,{class:`unseen`,children:K(`view.title`)}),[`conversations`,`items`].map(e=>S(`label`,{children:[S(`input`,{type:`radio`,name:`view`,checked:L(A.value)===e,onChange:()=>r({tab:e===`items`?e:``,item:``},{step:!0})}),K(`view.${e}`)]},e))]})}
function es(e){let t=en(()=>new oi,[])
;return p(()=>(G.value=t,()=>{G.value=null
}),[]),p(()=>{t.state.peek()!==`asks`&&t.reload()
},[A.value.q?nn.value:0,e.bulk.total.value&&e.lists.revision.value]),p(()=>{W(A.value)||t.search(A.value)
},[A.value]),p(()=>sn(()=>e.bulk.selected.peek().length>0||void t.refresh(),on),[]),se(()=>{e.lists.listed.value=t.results.value.flatMap(e=>`head`in e?[cn(e.head)]:[])
},[t.results.value]),t}
function ts({desk:e}){let t=es(e)
,n=!W(A.value)
,r=n?t.results.value:[]
,i=L(A.value)
,a=function(e){let t=at(async()=>e?j(`GET /v1/statistics/metrics`,{}):null,e).data.value
;return t?[...t.metrics,...t.breakdowns].find(({name:t})=>t===e)?.unit:void 0}(A.value.metric??``)
;return S(`section`,{class:`finder`,"aria-label":K(`finds.title`),children:[S(i===`figure`?ra:ns,{}),S(`div`,{class:`count-line`,children:[S(`span`,{role:`status`,children:n&&is(t)}),r.length>0&&i===`conversations`&&S(lo,{})]}),S(`div`,{role:`status`,children:[tn.value&&S(`p`,{class:`notice`,children:K(`sample`)}),t.completeFrom.value&&S(`p`,{class:`notice`,children:K(`finds.incomplete`,{time:C(t.completeFrom.value)})}),t.unlisted.value>0&&S(`p`,{class:`notice`,children:K(`figure.unlisted`,{count:t.unlisted.value})})]}),S(`div`,{class:`roll-list`,children:[S(as,{finds:t}),S(`ul`,{children:r.map(t=>`head`in t?S(eo,{desk:e,head:t.head,contribution:t.share&&sr(t.share,a)},t.id):S(to,{found:t.found},t.id))}),n&&t.state.value===`more`&&S(os,{finds:t})]})]})}
function ns(){let{q:e,contact:t}=A.value
,n=L(A.value)===`items`
;return S(O,{children:[S(ci,{}),(n||s()&&le.value)&&S(uo,{}),s()&&!n&&S(na,{text:t??e??``}),S(`div`,{class:`chips`,children:[S(ta,{}),S(oa,{})]})]})}
var rs=1e4
;function is({state:e,results:t,total:n,isMinimum:r,isSlow:i}){let a=t.value.length
;if(e.value===`asks`)return K(i.value?`finds.slow`:`finds.asks`);if(a===0)return``;let o=e.value===`all`?a:n.value
;return o===null?K(`finds.some`,{count:a}):r.value&&e.value!==`all`?K(`finds.least`,{count:Math.max(a,Math.min(o,rs))}):K(L(A.value)===`items`?`items.all`:`finds.all`,{count:o})}
function as({finds:e}){let t=L(A.value)
,n=z(A.value).length>0
,i=n&&t!==`figure`&&S(w,{onClick:()=>r(Object.fromEntries(F[t].map(e=>[e,``])),{step:!0}),children:K(`filter.allAway`)})
;if(W(A.value))return S($,{title:K(`finds.backwards`),how:K(`finds.backwardsHow`),more:i});if(e.state.value===`refused`){let{detail:t=``,title:n=``,code:r,field:a}=e.refusal.value??{}
;if(r===`search_unavailable`){let t=S(w,{onClick:()=>void e.reload(),children:K(`sheet.again`)})
;return S($,{title:K(`finds.unavailable`),how:K(`finds.unavailableHow`),more:t})}let o=K(`finds.refusedHow`,{detail:_((t||n).replace(/\.$/,``))})
,s=r===`malformed_query`&&a===`q`?K(`finds.badText`):o
;return S($,{title:K(`finds.refused`),how:s,more:i})}if(e.state.value!==`all`||e.results.value.length>0)return null;let a=n?`none`:`empty`
,o=t===`items`?`items`:`finds`
,s=t===`figure`?`figure.noneHow`:A.value.q?`text.noneHow`:`${o}.${a}How`
;return S($,{title:K(`${o}.${a}`),how:K(s),more:i})}
function $({title:e,how:t,more:n}){return S(`div`,{class:`empty`,role:`status`,children:[S(`p`,{children:S(`b`,{children:e})}),S(`p`,{children:t}),n]})}
function os({finds:e}){let t=d(null)
;return p(()=>{if(!t.current)return;let n=new IntersectionObserver(([t])=>{t?.isIntersecting&&e.more()
})
;return n.observe(t.current),()=>n.disconnect()},[]),S(`div`,{ref:t,class:`more`,children:S(w,{bare:!0,onClick:()=>void e.more(),children:K(`finds.more`)})})}
var ss=`search-match`
,cs=/[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}\p{sc=Thai}\p{sc=Khmer}\p{sc=Lao}\p{sc=Myanmar}]/u
,ls=/[\p{L}\p{M}]/u
,us=/\p{N}/u
,ds=({parts:e})=>e.filter(({match:e})=>e).map(({text:e})=>e)
;function ec(e=``,t=``){let n=n=>n.test(e)&&n.test(t)
;return!cs.test(e+t)&&(n(ls)||n(us))}
function tc(e,t){let n=[]
;for(let r=t?e.indexOf(t):-1
;r>=0;r=e.indexOf(t,r+t.length)){let i=r+t.length
;!ec(e[r-1],e[r])&&!ec(e[i-1],e[i])&&n.push([r,i])
}return n}
function nc(e,t){let n=[]
,r=document.createTreeWalker(e,NodeFilter.SHOW_TEXT)
;for(let e=r.nextNode()
;e;e=r.nextNode()){if(e.parentElement?.closest(`.at, .author`))continue;let r=e.nodeValue??``
;for(let[i,a]
of[...new Set(t)].flatMap(e=>tc(r,e))){let t=new Range
;t.setStart(e,i),t.setEnd(e,a),n.push(t)
}}return n}
function rc(e,t){p(()=>{let n=document.querySelector(`main .sheet`)
;if(!n||!(`highlights`in CSS))return;let r=()=>{let r=new Highlight
;for(let i
 of n.querySelectorAll(e))for(let e
 of nc(i,t))r.add(e);
CSS.highlights.set(ss,r)
}
;r();
let i=new MutationObserver(r)
;return i.observe(n,{childList:!0,subtree:!0}),()=>{i.disconnect(),CSS.highlights.delete(ss)
}},[e,t.join(`
`)])
}
function ic(){let e=G.value?.results.value.find(({id:e})=>e===A.value.item)
,t=e&&`found`in e?e.found:void 0
;return S(`section`,{class:`sheet wide`,"aria-label":K(`items.sheet`),children:t?S(ac,{found:t},t.item.item_id):S(`div`,{class:`empty`,role:`status`,children:S(`p`,{children:K(`items.choose`)})})})}
function ac({found:{item:e,at:t,contact_id:n,contact_name:i,snippets:a}}){let o=m(!1)
,s=()=>o.value=!1
;return rc(`.item-text`,a.flatMap(ds)),S(O,{children:[S(`header`,{children:[S(w,{bare:!0,small:!0,class:`back`,iconLabel:K(`sheet.back`),onClick:()=>r({item:``}),children:S(nt,{class:`back-arrow`})}),S(`h2`,{class:`cut`,dir:`auto`,children:i||K(`finds.customer`)}),S(`span`,{class:`soft cut grow`,children:[rr(e.kind),rt(t),ut(t)].join(`, `)}),S(w,{bare:!0,icon:de,onClick:()=>o.value=!0,children:K(`contacts.open`)})]}),S(`article`,{class:`item-text`,tabIndex:0,children:[S(`h3`,{dir:`auto`,children:e.title}),S(`p`,{dir:`auto`,children:S(ar,{text:[e.text,e.url].filter(Boolean).join(`

`)})})]}),o.value&&S(dn,{summary:{contact_id:n,names:i?[i]:[],identifiers:[]},onOpen:({session:e})=>{s(),r({tab:``,item:``,open:e},{step:!0})
},onClose:s})]})}
var oc=[`message`,`note`,`notice`]
;function sc({model:e,pinned:t},n){let{session:r}=e
,{seqs:i=[],words:a=[]}=at(async()=>n?j(`GET /v1/records/{session}/matches`,{path:{session:r},query:{q:n}}):null,`${r} ${n}`).data.value??{}
,o=new Set(e.events.value.filter(({type:e})=>oc.includes(e)).map(({seq:e})=>e))
,s=i.filter(e=>o.has(e))
,c=m(0)
,l=s[c.value]
;rc([`header h2`,...s.map(e=>`[data-seq="${e}"]`)].join(),a),p(()=>{c.value=0
},[n]),p(()=>{let e=document.querySelector(`.sheet [data-seq="${l}"]`)
;return e?.setAttribute(`aria-current`,`true`),e?.scrollIntoView({block:`center`}),()=>e?.removeAttribute(`aria-current`)},[l,t.value>0]);
let u=e=>c.value=(c.value+e+s.length)%s.length
,[d=1/0]=s
,f=2*e.events.value.filter(e=>e.seq>=d).length
;return{count:s.length,index:c.value,rows:f,move:u}}
function cc({one:e,q:t}){let{count:n,index:r,rows:i,move:a}=sc(e,t)
;return se(()=>(e.pinned.value=i,()=>{e.pinned.value=0
}),[i]),n===0?null:S(`div`,{class:`match-steps`,children:[S(`span`,{role:`status`,children:K(`match.position`,{index:r+1,count:n})}),S(w,{bare:!0,small:!0,class:`previous`,icon:g,iconLabel:K(`match.previous`),disabled:n<2,onClick:()=>a(-1)}),S(w,{bare:!0,small:!0,icon:g,iconLabel:K(`match.next`),disabled:n<2,onClick:()=>a(1)})]})}
var lc=(e,t)=>Math.max(0,Math.round((Date.parse(t)-Date.parse(e))/1e3))
;function uc(e){let t={nick:``,waited:null,talked:null,agents:[],coaches:[],result:``,notes:[]}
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
;return n&&(t.waited=lc(n,r||o)),r&&(t.talked=lc(r,o)),t}
function dc({one:{session:e,model:t,facts:n}}){let{error:r,run:i}=st()
;return S(`section`,{class:`record`,children:[S(`h2`,{children:[K(`sheet.title`),an(t.events.value)&&S(`span`,{class:`chip sample`,children:K(`sample`)})]}),n.value.isClosed&&S(el,{all:uc(t.events.value)}),S(`div`,{class:`contact-actions`,children:[S(l,{label:K(`save.title`),icon:v,worded:!0,children:[`json`,`xml`].map(t=>S(w,{bare:!0,onClick:()=>void i(()=>co(e,t)),children:K(`save.one`,{kind:t.toUpperCase()})},t))}),S(er,{of:{session:e}}),S(rn,{model:t})]}),S(ot,{text:r.value})]})}
function el({all:t}){let n=e=>e.map(e=>_(b(e))).join(`, `)
,[r,i]=[n(t.agents),n(t.coaches)]
,a=[[K(`sum.waited`),t.waited!==null&&e(t.waited)],[K(`sum.talked`),t.talked!==null&&e(t.talked)],[K(`sum.result`),T(t.result)],[K(`sum.by`),i?K(`sum.coached`,{agents:r,coaches:i}):r]].filter(([,e])=>e)
;return a.length===0?null:S(`dl`,{class:`facts figures`,children:a.map(([e,t])=>S(`div`,{children:[S(`dt`,{children:e}),S(`dd`,{dir:`auto`,children:t})]},e))})}
export{ts as Finder,ic as ItemSheet,cc as Matches,dc as RecordDetails};
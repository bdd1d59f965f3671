import{$n as e,$r as t,An as n,Ar as r,Bn as i,C as a,Cr as o,D as s,Dr as c,En as l,Et as u,F as d,Gn as f,Gt as ee,Hn as p,Hr as m,Ht as h,Ir as te,Jn as g,Mn as ne,Nn as _,On as v,Qt as re,S as y,T as ie,Tt as b,Ur as x,Ut as S,Vr as ae,Wr as C,an as oe,ar as se,ci as w,cn as ce,ct as le,dn as ue,ei as de,er as et,ft as tt,gr as nt,ii as rt,jr as T,nt as it,pt as at,qr as E,ri as D,si as O,un as ot,v as st,vr as k,vt as ct,w as lt,wr as A,x as ut,yr as dt,zn as j,zt as en}from"./shared.js";import{D as tn,E as nn,i as rn,r as an}from"./channels.js";import{M,R as on,k as sn,l as cn,u as ln}from"./work.js";import{f as N,l as un,t as dn}from"./contacts.js";import{n as er,r as P,t as tr}from"./labels.js";import{j as nr,u as rr}from"./talk.js";function ir(e,t,n){if(e.startsWith(`longest_`))return t.numerator>=n.numerator?t:n;let r=t.numerator+n.numerator
,i=(t.denominator??0)+(n.denominator??0)
;return t.denominator===void 0&&n.denominator===void 0?{numerator:r}:{numerator:r,denominator:i}}
function ar({numerator:e,denominator:t=1},n){let r=e/t
;if(!n||!Number.isFinite(r)||n===`count`&&r===1)return``;if(n===`milliseconds`)return it(r/1e3);let i=n===`ratio`?`percent`:`decimal`
;return new Intl.NumberFormat(C.value,{style:i,maximumFractionDigits:1}).format(r)}
function F(e,t){try{return new Intl.DateTimeFormat(C.value,{dateStyle:`medium`,timeStyle:`short`,timeZone:t}).format(new Date(e))}catch{return e}}
var or=20
;async function I(e,t,n){let r={limit:t.has(`q`)?or:50,...n?{cursor:n}:{}}
,i={...Object.fromEntries(t),...r}
,a={...i,exact_total:!1}
;switch(e){case`conversations`:{let{records:e,erased:t,...n}=await g(`GET /v1/records`,{query:a})
;return{...n,results:e.map(e=>({id:e.session,head:e}))}}case`items`:{let{items:e,...t}=await g(`GET /v1/contacts/items`,{query:a})
;return{...t,results:e.map(e=>({id:e.item.item_id,found:e}))}}case`figure`:{let e={metric:``,from:``,to:``,...i}
,{conversations:t,...n}=await g(`GET /v1/statistics/conversations`,{query:e})
;return{...n,results:t.map(({record:e,...t})=>({id:e.session,head:e,share:t}))}}}}
function sr(e,t,n){let r=new Map(e.map(e=>[e.id,e]))
;for(let e
 of t){let t=r.get(e.id)
;t?`head`in t&&t.share&&`head`in e&&e.share&&r.set(e.id,{...t,share:ir(n,t.share,e.share)}):r.set(e.id,e)
}return n?[...r.values()].sort((e,t)=>L(t)-L(e)):[...r.values()]}
var L=e=>Date.parse(`head`in e?e.head.started:e.found.at)
,cr=[`agent`,`queue`,`service`,`channel`,`tag`,`missed_deadline`]
,R={conversations:[`q`,`from`,`to`,`contact`,...cr,`state`,`disposition`],items:[`q`,`from`,`to`],figure:[`metric`,`part`,`of`,`from`,`to`,`zone`,`time`,`service_level`,`unit`,`bot`,...cr]}
,lr=[`first`,`next`,`idle`,`none`]
,z=({metric:e,tab:t})=>e?`figure`:t===`items`?`items`:`conversations`
,ur=e=>z(e)===`figure`&&e.zone||``
,B=({tag:e=``})=>[...new Set(e.split(`,`))].filter(Boolean)
;function V(e){let t=t=>t===`tag`?B(e):[e[t]??``].filter(Boolean)
;return R[z(e)].flatMap(e=>t(e).map(t=>[e,t]))}
var dr=[`open`,`offline`,`closed`]
,H=/^\d{4}-\d{2}-\d{2}$/
,ei=e=>H.test(e)
;function ti(e,t=0){if(!H.test(e))return null;let[n=0,r=0,i=0]=e.split(`-`).map(Number)
,a=new Date(n,r-1,i+t)
;return Number.isNaN(a.getTime())?null:a}
function ni(e){let t=e=>String(e).padStart(2,`0`)
;return`${String(e.getFullYear()).padStart(4,`0`)}-${t(e.getMonth()+1)}-${t(e.getDate())}`}
function ri(e){let t=e=>String(Math.floor(e)).padStart(2,`0`)
,n=-e.getTimezoneOffset()
,r=`${n<0?`-`:`+`}${t(Math.abs(n)/60)}:${t(Math.abs(n)%60)}`
;return`${ni(e)}T${t(e.getHours())}:${t(e.getMinutes())}:${t(e.getSeconds())}${r}`}
function U(e,t){let n=ti(t,+(e===`to`))
;return n?ri(n):``}
function W(e,t){if(H.test(t))return t;let n=new Date(t)
;return Number.isNaN(n.getTime())?``:ni(e===`to`?new Date(n.getTime()-1):n)}
function ii(e){let t=e.trim()
,[,n,r]=t.match(/^([\w.-]+)\s*=\s*(.+)$/s)??[]
;return n&&r?[n,r]:t.includes(`@`)?[`email`,t]:/^[+\d][\d\s()/-]{4,}$/.test(t)?[`phone`,t]:[`name`,t]}
function ai(e){let t=new URLSearchParams
,n=z(e)!==`figure`
;for(let r
 of R[z(e)]){let i=e[r]
;if(i){if(r===`contact`){let[e,n]=ii(i)
;t.set(`contact.${e}`,n)
}else n&&H.test(i)&&(r===`from`||r===`to`)?t.set(r,U(r,i)):t.set(r,i)
}}return t}
function G({from:e,to:t}){return!!e&&!!t&&Date.parse(t)<=Date.parse(e)&&!(H.test(t)&&t===e)}
var oi=5e3
,si=class{constructor(){this.results=t([]),this.state=t(`asks`),this.refusal=t(null),this.total=t(null),this.isMinimum=t(!1),this.completeFrom=t(``),this.unlisted=t(0),this.isSlow=t(!1),this.view=`conversations`,this.asked=``,this.cursor=null,this.turn=0
}
async search(e){let[t,n]=[z(e),ai(e).toString()]
;t===this.view&&n===this.asked&&this.turn>0&&this.state.peek()!==`refused`||(t!==this.view&&(this.results.value=[]),this.view=t,this.asked=n,await this.reload())
}
async reload(){this.cursor=null,await this.load()
}
async refresh(){let{turn:e}=this
;if(this.view!==`conversations`||this.asked||this.results.peek().length>50||this.state.peek()===`asks`)return;let t=await I(this.view,new URLSearchParams,null).catch(()=>null)
;t&&e===this.turn&&(this.results.value=t.results,this.cursor=t.cursor,this.state.value=t.cursor?`more`:`all`)
}
async more(){this.state.peek()===`more`&&await this.load()
}
async readRest(){for(;this.state.peek()===`more`&&this.results.peek().length<oi;)await this.load()
}
async load(){this.turn+=1;
let{turn:e,cursor:t,view:n}=this
,r=new URLSearchParams(this.asked)
;this.state.value=`asks`;
try{let i=await dt(()=>I(n,r,t),t=>{if(e!==this.turn||t.code===`search_unavailable`)throw t;this.isSlow.value=!0
})
;if(e!==this.turn)return;this.results.value=sr(t?this.results.peek():[],i.results,r.get(`metric`)??``),t||(this.total.value=i.total??null),t||(this.isMinimum.value=i.total_is_minimum??!1),this.unlisted.value=(t?this.unlisted.peek():0)+(i.erased??0)+(i.hidden??0),this.completeFrom.value=i.complete_from??``,this.cursor=i.cursor,this.state.value=i.cursor?`more`:`all`,this.refusal.value=null
}catch(t){if(!(t instanceof k)||e!==this.turn)return;t.status===401&&se(t.code),this.refusal.value=t.details,this.results.value=[],this.completeFrom.value=``,this.unlisted.value=0,this.state.value=`refused`
}finally{e===this.turn&&(this.isSlow.value=!1)
}}
}
,K=t(null)
,q=m({"find.hint":`Exact email, phone or name`,"filter.add":`Filter`,"filter.title":`Filter conversations`,"filter.from":`From`,"filter.to":`To (inclusive)`,"filter.agent":`Agent`,"filter.queue":`Queue`,"filter.service":`Service`,"filter.state":`Status`,"filter.disposition":`Outcome`,"filter.contact":`Customer`,"filter.any":`Any`,"filter.go":`Search`,"filter.away":`Remove filter: {filter}`,"filter.allAway":`Clear filters`,"filter.unknown":`No match for “{name}”. Choose from the list.`,"filter.fromIs":`From {day}`,"filter.toIs":`To {day}`,"state.new":`New`,"state.open":`Open`,"state.offline":`Wrap-up`,"state.closed":`Completed`,"finds.title":`Search results`,"finds.some":`{count} loaded, newest first`,"finds.least":`At least {count} results, newest first`,"finds.all":{one:`{count} conversation`,other:`{count} conversations, newest first`},"finds.asks":`Searching…`,"finds.slow":`The server is not responding. Retrying…`,"finds.more":`Show more`,"finds.none":`No matching conversations.`,"finds.noneHow":`Remove a filter or widen the date range.`,"finds.empty":`No conversations yet.`,"finds.emptyHow":`Conversations appear here as soon as they start.`,"finds.refused":`The search is invalid.`,"finds.refusedHow":`{detail}. Change or remove that filter.`,"finds.backwards":`The end date is before the start date.`,"finds.backwardsHow":`Swap the dates or remove one.`,"finds.customer":`Customer`,"save.title":`Export`,"save.csv":`All results as CSV`,"save.json":`All results as JSON`,"save.one":`Transcript as {kind}`,"save.goes":`{count} rows exported`,"save.stop":`Cancel`,"save.tooMany":`A file holds at most a million conversations. Export a shorter period.`,"save.failed":`Export failed. Try again in a moment.`,"sheet.title":`This conversation`,"sheet.again":`Retry`,"sheet.back":`Back to list`,"sum.waited":`Wait time`,"sum.talked":`Duration`,"sum.result":`Outcome`,"sum.by":`Handled by`,"sum.coached":`{agents}, coached by {coaches}`,"contacts.title":`Contacts`,"contacts.open":`Contact`,"text.label":`Search conversations`,"text.hint":`Search all conversations`,"text.noneHow":`Check the spelling, use fewer words, or end a word with * to find its other forms.`,"help.title":`Search tips`,"help.wordsExample":`broken lid`,"help.words":`Both words, anywhere in the conversation`,"help.prefixExample":`refun*`,"help.prefix":`Words that begin with these letters`,"help.phraseExample":`"order number"`,"help.phrase":`This exact phrase, within one message`,"help.more":`Case and accents are ignored. Notes, file names and contact details are searched too. New messages in an open conversation can take five minutes to appear.`,"finds.badText":`Enter at least one letter or digit and at most 64 words. A * must follow at least two characters.`,"finds.incomplete":`The search index is complete from {time}. Older results may be missing.`,"finds.unavailable":`Search is unavailable.`,"finds.unavailableHow":`No server has a search index at the moment. You can still filter by date, customer, agent or queue.`,"match.position":`Match {index} of {count}`,"match.previous":`Previous match`,"match.next":`Next match`,sample:`Sample data`,"filter.channel":`Channel`,"filter.web":`Web chat`,"filter.tag":`Tag`,"filter.missed_deadline":`Missed deadline`,"deadline.first":`First reply`,"deadline.next":`Next reply`,"deadline.idle":`Idle agent`,"deadline.none":`None`,"missed.first":`First reply late`,"missed.next":`Next reply late`,"missed.idle":`Agent idle`,"missed.none":`No missed deadline`,"view.title":`Search in`,"view.conversations":`Conversations`,"view.items":`Other interactions`,"items.label":`Search other interactions`,"items.hint":`Words in calls, emails and tickets`,"items.all":{one:`{count} interaction`,other:`{count} interactions, newest first`},"items.none":`No matching interactions.`,"items.noneHow":`Remove a filter or widen the date range.`,"items.empty":`No other interactions yet.`,"items.emptyHow":`Calls, emails and tickets appear here when another system adds them to a contact.`,"items.sheet":`Interaction`,"items.choose":`Select an interaction to view it.`,"figure.title":`Conversations behind the figure`,"figure.filters":`Filters of the report`,"figure.business":`Business hours`,"figure.leave":`Search all`,"figure.noneHow":`No conversation that you can read counts toward this figure.`,"figure.unlisted":{one:`{count} more conversation counts toward this figure, but it was erased or you cannot open it.`,other:`{count} more conversations count toward this figure, but they were erased or you cannot open them.`}},{de:()=>ae(()=>import(`./search-de.js`),[],import.meta.url)})
,ci=(e,t)=>{let n=W(e,t)
;if(!n)return t;let r=new Date(`${n}T12:00:00`)
,i={day:`numeric`,month:`short`,...r.getFullYear()===new Date().getFullYear()?{}:{year:`numeric`}}
;return new Intl.DateTimeFormat(C.value,i).format(r)}
,li=e=>e===`web`?q(`filter.web`):ne(e)
;function ui(e,t,n=``){switch(e){case`from`:case`to`:return q(`filter.${e}Is`,{day:n&&!ei(t)?F(t,n):ci(e,t)});case`agent`:case`bot`:return v(t);case`queue`:return j(t);case`service`:return p(t);case`unit`:return A(t);case`channel`:return li(t);case`tag`:return f(t);case`state`:return[`new`,`open`,`offline`,`closed`].includes(t)?q(`state.${t}`):t;case`missed_deadline`:{let e=lr.find(e=>e===t)
;return e?q(`missed.${e}`):t}case`disposition`:return i(t);case`time`:return t===`business`?q(`figure.business`):``;case`metric`:case`part`:case`of`:case`service_level`:return``;case`q`:case`contact`:case`zone`:return t}}
function di(){let e=V(a.value).filter(([e])=>e!==`q`)
;return l(w,{children:e.map(([e,t])=>{let n=ui(e,t)
,r=q(`filter.away`,{filter:`${q(`filter.${e}`)} ${x(n)}`})
;return l(`button`,{type:`button`,class:`chip`,"aria-label":r,title:r,onClick:()=>y(function(e,t,n){let r=t===`tag`?B(e).filter(e=>e!==n):[]
;return{[t]:r.join(`,`)}}(a.value,e,t),{step:!0}),children:[l(`span`,{dir:`auto`,children:n}),l(en,{size:`small`})]},`${e} ${t}`)})})}
function ea({text:e}){let{contacts:t}=dn(e)
,n=E(null)
,r=()=>n.value=null
;return l(w,{children:[t.length>0&&l(`ul`,{class:`contact-hits`,"aria-label":q(`contacts.title`),children:t.map(e=>l(`li`,{children:l(`button`,{type:`button`,class:`button bare`,onClick:()=>n.value=e,children:[l(oe,{}),l(`b`,{class:`cut`,dir:`auto`,children:er(e)}),l(`span`,{class:`cut soft`,dir:`auto`,children:tr(e)})]})},e.contact_id))}),n.value&&l(N,{summary:n.value,onOpen:({session:e})=>{r(),y({open:e},{step:!0})
},onClose:r})]})}
function ta(){let e=a.value
;return l(w,{children:[l(`header`,{class:`figure-heading`,children:[l(`div`,{class:`grow`,children:[l(`p`,{class:`small-text soft`,children:q(`figure.title`)}),l(`h2`,{dir:`auto`,children:e.label??A(e.metric??``)})]}),l(b,{small:!0,onClick:()=>y(on(`all`),{step:!0}),children:q(`figure.leave`)})]}),l(`ul`,{class:`chips`,"aria-label":q(`figure.filters`),children:V(e).map(([t,n])=>{let r=ui(t,n,e.zone)
;return r&&l(`li`,{class:`chip`,dir:`auto`,children:r},`${t} ${n}`)})})]})}
var na=[`contact`,`queue`,`service`,`state`,`disposition`,`channel`,`missed_deadline`]
,ra=8
;function ia(){return l(d,{label:q(`filter.add`),icon:ce,worded:!0,form:!0,class:`add`,children:l(oa,{held:a.value},JSON.stringify(a.value))})}
var aa=()=>_.value?.agents.map(e=>({value:e.agent,label:st(e)}))??[]
;function oa({held:t}){let n=E(null)
,r=E(``)
,i=z(t)===`items`
,a=e=>{let a=new FormData(e)
,o=e=>String(a.get(e)??``).trim()
,c=o(`agent`)
,l=aa()
,u=n.value===null&&c?{value:t.agent}:s(l,c)
;if(c&&l.length&&!u){r.value=q(`filter.unknown`,{name:x(c)});
return}e.closest(`[popover]`)?.hidePopover();
let d=na.filter(e=>a.has(e)).map(e=>[e,o(e)])
;y({...Object.fromEntries(d),from:U(`from`,o(`from`)),to:U(`to`,o(`to`)),...i?{}:{agent:u?.value??c},tag:[...B(t),o(`tag`)].filter(Boolean).join(`,`),item:``},{step:!0})
}
;return l(`form`,{"aria-label":q(`filter.title`),onSubmit:e=>{e.preventDefault(),a(e.currentTarget)
},children:[l(`div`,{class:`two`,children:[l(u,{label:q(`filter.from`),name:`from`,type:`date`,defaultValue:W(`from`,t.from??``)}),l(u,{label:q(`filter.to`),name:`to`,type:`date`,defaultValue:W(`to`,t.to??``)})]}),!i&&l(u,{label:q(`filter.contact`),hint:q(`find.hint`),name:`contact`,defaultValue:t.contact??``}),!i&&e.value&&l(ca,{held:t.agent??``,text:n,trouble:r}),!i&&l(sa,{held:t}),l(b,{type:`submit`,primary:!0,children:q(`filter.go`)})]})}
function sa({held:e}){let t=_.value
,r=[...new Set(t?.services.flatMap(({dispositions:e})=>e))].sort((e,t)=>e.localeCompare(t))
,a=[`web`,...(t?.channels??[]).map(({channel:e})=>e)]
,o=B(e)
,s=o.length<ra?n().filter(e=>!o.includes(e)):[]
,c=q(`filter.any`)
;return l(`div`,{class:`two`,children:[l(J,{name:`queue`,held:e,any:c,all:t?.queues.map(({queue:e})=>[e,j(e)])}),l(J,{name:`service`,held:e,any:c,all:t?.services.map(({service:e})=>[e,p(e)])}),l(J,{name:`state`,held:e,any:c,all:dr.map(e=>[e,q(`state.${e}`)])}),l(J,{name:`disposition`,held:e,any:c,all:r.length?r.map(e=>[e,i(e)]):void 0}),l(J,{name:`channel`,held:e,any:c,all:a.map(e=>[e,li(e)])}),l(J,{name:`missed_deadline`,held:e,any:c,all:lr.map(e=>[e,q(`deadline.${e}`)])}),s.length>0&&l(J,{name:`tag`,held:{},any:c,all:s.map(e=>[e,f(e)])})]})}
function ca({held:e,text:t,trouble:n}){let r=ut(()=>t.value?[t.value]:[])
;return l(ie,{name:`agent`,label:q(`filter.agent`),empty:r,choices:aa(),text:t.value??v(e),onText:e=>{t.value=e,n.value=``
},trouble:n.value})}
function J({name:e,held:t,any:n,all:r}){let i=t[e]??``
,a=E(i)
,o=q(`filter.${e}`)
;if(!r)return l(u,{label:o,name:e,defaultValue:i});let s=r.map(([e=``,t=e])=>({value:e,label:t}))
;return i&&!s.some(e=>e.value===i)&&s.push({value:i,label:i}),l(u,{label:o,name:e,choices:s,emptyLabel:n,value:a.value,onChange:({currentTarget:e})=>a.value=e.value},s.length)}
function la({snippets:e}){return l(w,{children:e.map(({parts:e},t)=>l(`span`,{class:`snippet`,dir:`auto`,children:e.map(({text:e,match:t},n)=>t?l(`mark`,{children:e},n):e)},t))})}
var ua=(e,t)=>e.isActive(t)||!!e.board.value?.open.some(e=>e.session===t&&e.agent)
;function da({desk:e,head:t,contribution:n}){let{contact:r,identity:o,started:s,disposition:u,snippets:d}=t
,f=ur(a.value)
,ee=r.customer&&c(`customer.numbered`,{number:r.customer})
,p={alias:r.email||r.phone||o||ee||Object.values(r)[0]||``,time:f?F(s,f):T(s),result:n||i(u??``),snippets:!!d?.length&&l(la,{snippets:d})}
,m=M(t)
,h=m.status===`wrap_up`&&!ua(e,t.session)
;return l(sn,{desk:e,entry:h?{...m,status:`closed`}:m,found:p})}
function eo({found:{item:e,at:t,contact_name:n,snippets:r}}){let i=a.value.item===e.item_id
;return l(`li`,{children:l(`a`,{class:`line hit ${i?`here`:``}`,"aria-current":i?`true`:void 0,...lt({item:e.item_id,open:``}),children:[l(ee,{}),l(`b`,{class:`cut`,dir:`auto`,children:e.title}),l(`span`,{class:`time`,children:T(t)}),r.length>0?l(la,{snippets:r}):l(`span`,{class:`last cut`,dir:`auto`,children:e.text}),l(`span`,{class:`details`,children:[l(`span`,{class:`cut grow`,dir:`auto`,children:n}),P(e.kind)]})]})})}
var to=500
,no=1e6
,Y=t(null)
;async function ro(e){for(let t=1
;;t+=1){let n={Authorization:`Bearer ${et.peek()?.token??``}`}
,r=await fetch(new URL(e,nt),{headers:n}).catch(()=>null)
;if(r?.ok)return r;if(r&&r.status<500&&r.status!==429)throw new k(r.status,await r.json().catch(()=>null));if(t===8)throw new k(r?.status??0);await o(250*2**t)
}}
function X(e,t,n){let r=URL.createObjectURL(new Blob(e,{type:t}))
;Object.assign(document.createElement(`a`),{href:r,download:n}).click(),setTimeout(()=>URL.revokeObjectURL(r),6e4)
}
var io=e=>e.slice(e.indexOf(`
`)+1)
,ao=e=>e.split(`
`).length-1
;async function oo(e,t){Y.value={rows:0};
let n=ai(e)
;n.set(`limit`,String(to)),n.set(`format`,t),n.set(`exact_total`,`false`);
let r=[]
;try{for(let e=null
,i=!0
;i||e;i=!1){e&&n.set(`cursor`,e);
let a=await ro(`v1/records?${n}${i&&t===`csv`?`&bom=true`:``}`)
,o
;if(Y.value===null)return!1;if(t===`csv`){let t=await a.text()
;r.push(i?`﻿${t}`:io(t)),o=ao(t)-1,e=a.headers.get(`x-next-cursor`)
}else{let t=await a.json()
;r.push(...t.records.map(e=>JSON.stringify(e))),o=t.records.length,e=t.cursor
}if(Y.value={rows:Y.value.rows+o},e&&Y.value.rows>=no)throw RangeError(`too many rows`)}return t===`csv`?X(r,`text/csv;charset=utf-8`,`conversations.csv`):X([`[
`,r.join(`,
`),`
]
`],`application/json`,`conversations.json`),!0}finally{Y.value=null
}}
async function so(e,t){let n=await ro(`v1/records/${e}/transcript?format=${t}`)
;X([await n.text()],n.headers.get(`Content-Type`)??``,`conversation-${e}.${t}`)
}
function co(){let e=E(null)
,t=t=>{e.value=null,oo(a.value,t).catch(t=>e.value=t instanceof RangeError?`save.tooMany`:`save.failed`)
}
;return Y.value?l(`span`,{class:`row`,role:`status`,children:[q(`save.goes`,{count:Y.value.rows}),l(b,{bare:!0,small:!0,onClick:()=>Y.value=null,children:q(`save.stop`)})]}):l(w,{children:[e.value&&l(`span`,{role:`alert`,children:q(e.value)}),l(d,{label:q(`save.title`),icon:S,worded:!0,children:[l(b,{bare:!0,onClick:()=>t(`csv`),children:q(`save.csv`)}),l(b,{bare:!0,onClick:()=>t(`json`),children:q(`save.json`)})]})]})}
var lo=1e3
;function uo(){let e=D(null)
,t=a.value.q??``
,n=z(a.value)===`items`?`items`:`text`
;O(()=>{e.current&&e.current.value!==t&&(e.current.value=t)
},[t]);
let r=()=>y({q:e.current?.value.trim()??``,item:``},{step:!0})
;return l(`form`,{class:`find`,role:`search`,onSubmit:e=>{e.preventDefault(),r()
},children:[l(ue,{}),l(`input`,{ref:e,type:`search`,dir:`auto`,maxLength:lo,"aria-label":q(`${n}.label`),placeholder:q(`${n}.hint`),onInput:({currentTarget:e})=>{!e.value&&t&&r()
}}),l(es,{})]})}
function es(){return l(d,{label:q(`help.title`),icon:re,form:!0,class:`bare`,children:l(`div`,{class:`search-help`,children:[l(`dl`,{children:[`words`,`prefix`,`phrase`].map(e=>l(`div`,{children:[l(`dt`,{children:l(`code`,{children:q(`help.${e}Example`)})}),l(`dd`,{children:q(`help.${e}`)})]},e))}),l(`p`,{class:`soft`,children:q(`help.more`)})]})})}
function ts(){return l(`fieldset`,{class:`switch views`,children:[l(`legend`,{class:`unseen`,children:q(`view.title`)}),[`conversations`,`items`].map(e=>l(`label`,{children:[l(`input`,{type:`radio`,name:`view`,checked:z(a.value)===e,onChange:()=>y({tab:e===`items`?e:``,item:``},{step:!0})}),q(`view.${e}`)]},e))]})}
function ns(e){let t=de(()=>new si,[])
;return O(()=>(K.value=t,e.lists.readRest=()=>t.readRest(),()=>{K.value=null
}),[]),O(()=>{t.state.peek()!==`asks`&&t.reload()
},[a.value.q?tn.value:0,e.bulk.total.value&&e.lists.revision.value]),O(()=>{G(a.value)||t.search(a.value)
},[a.value]),O(()=>ln(()=>e.bulk.selected.peek().length>0||void t.refresh(),cn),[]),rt(()=>{e.lists.viewRows.value=t.results.value.flatMap(e=>`head`in e?[M(e.head)]:[])
},[t.results.value]),t}
function rs({desk:e}){let t=ns(e)
,n=!G(a.value)
,r=n?t.results.value:[]
,i=z(a.value)
,o=function(e){let t=at(async()=>e?g(`GET /v1/statistics/metrics`,{}):null,e).data.value
;return t?[...t.metrics,...t.breakdowns].find(({name:t})=>t===e)?.unit:void 0}(a.value.metric??``)
;return l(`section`,{class:`finder`,"aria-label":q(`finds.title`),children:[l(i===`figure`?ta:is,{}),l(`div`,{class:`count-line`,children:[l(`span`,{role:`status`,children:n&&os(t)}),r.length>0&&i===`conversations`&&l(co,{})]}),l(`div`,{role:`status`,children:[rn.value&&l(`p`,{class:`notice`,children:q(`sample`)}),t.completeFrom.value&&l(`p`,{class:`notice`,children:q(`finds.incomplete`,{time:T(t.completeFrom.value)})}),t.unlisted.value>0&&l(`p`,{class:`notice`,children:q(`figure.unlisted`,{count:t.unlisted.value})})]}),l(`div`,{class:`roll-list`,children:[l(ss,{finds:t}),l(`ul`,{children:r.map(t=>`head`in t?l(da,{desk:e,head:t.head,contribution:t.share&&ar(t.share,o)},t.id):l(eo,{found:t.found},t.id))}),n&&t.state.value===`more`&&l(cs,{finds:t})]})]})}
function is(){let{q:t,contact:n}=a.value
,r=z(a.value)===`items`
;return l(w,{children:[l(uo,{}),(r||e.value)&&l(ts,{}),!r&&l(ea,{text:n??t??``}),l(`div`,{class:`chips`,children:[l(di,{}),l(ia,{})]})]})}
var as=1e4
;function os({state:e,results:t,total:n,isMinimum:r,isSlow:i}){let o=t.value.length
;if(e.value===`asks`)return q(i.value?`finds.slow`:`finds.asks`);if(o===0)return``;let s=e.value===`all`?o:n.value
;return s===null?q(`finds.some`,{count:o}):r.value&&e.value!==`all`?q(`finds.least`,{count:Math.max(o,Math.min(s,as))}):q(z(a.value)===`items`?`items.all`:`finds.all`,{count:s})}
function ss({finds:e}){let t=z(a.value)
,n=V(a.value).length>0
,r=n&&t!==`figure`&&l(b,{onClick:()=>y(Object.fromEntries(R[t].map(e=>[e,``])),{step:!0}),children:q(`filter.allAway`)})
;if(G(a.value))return l(Z,{title:q(`finds.backwards`),how:q(`finds.backwardsHow`),more:r});if(e.state.value===`refused`){let{detail:t=``,title:n=``,code:i,field:a}=e.refusal.value??{}
;if(i===`search_unavailable`){let t=l(b,{onClick:()=>void e.reload(),children:q(`sheet.again`)})
;return l(Z,{title:q(`finds.unavailable`),how:q(`finds.unavailableHow`),more:t})}let o=q(`finds.refusedHow`,{detail:x((t||n).replace(/\.$/,``))})
,s=i===`malformed_query`&&a===`q`?q(`finds.badText`):o
;return l(Z,{title:q(`finds.refused`),how:s,more:r})}if(e.state.value!==`all`||e.results.value.length>0)return null;let i=n?`none`:`empty`
,o=t===`items`?`items`:`finds`
,s=t===`figure`?`figure.noneHow`:a.value.q?`text.noneHow`:`${o}.${i}How`
;return l(Z,{title:q(`${o}.${i}`),how:q(s),more:r})}
function Z({title:e,how:t,more:n}){return l(`div`,{class:`empty`,role:`status`,children:[l(`p`,{children:l(`b`,{children:e})}),l(`p`,{children:t}),n]})}
function cs({finds:e}){let t=D(null)
;return O(()=>{if(!t.current)return;let n=new IntersectionObserver(([t])=>{t?.isIntersecting&&e.more()
})
;return n.observe(t.current),()=>n.disconnect()},[]),l(`div`,{ref:t,class:`more`,children:l(b,{bare:!0,onClick:()=>void e.more(),children:q(`finds.more`)})})}
var ls=`search-match`
,us=/[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}\p{sc=Thai}\p{sc=Khmer}\p{sc=Lao}\p{sc=Myanmar}]/u
,ds=/[\p{L}\p{M}]/u
,ec=/\p{N}/u
,tc=({parts:e})=>e.filter(({match:e})=>e).map(({text:e})=>e)
;function nc(e=``,t=``){let n=n=>n.test(e)&&n.test(t)
;return!us.test(e+t)&&(n(ds)||n(ec))}
function rc(e,t){let n=[]
;for(let r=t?e.indexOf(t):-1
;r>=0;r=e.indexOf(t,r+t.length)){let i=r+t.length
;!nc(e[r-1],e[r])&&!nc(e[i-1],e[i])&&n.push([r,i])
}return n}
function ic(e,t){let n=[]
,r=document.createTreeWalker(e,NodeFilter.SHOW_TEXT)
;for(let e=r.nextNode()
;e;e=r.nextNode()){if(e.parentElement?.closest(`.at, .author`))continue;let r=e.nodeValue??``
;for(let[i,a]
of[...new Set(t)].flatMap(e=>rc(r,e))){let t=new Range
;t.setStart(e,i),t.setEnd(e,a),n.push(t)
}}return n}
function Q(e,t){O(()=>{let n=document.querySelector(`main .sheet`)
;if(!n||!(`highlights`in CSS))return;let r=()=>{let r=new Highlight
;for(let i
 of n.querySelectorAll(e))for(let e
 of ic(i,t))r.add(e);
CSS.highlights.set(ls,r)
}
;r();
let i=new MutationObserver(r)
;return i.observe(n,{childList:!0,subtree:!0}),()=>{i.disconnect(),CSS.highlights.delete(ls)
}},[e,t.join(`
`)])
}
function ac(){let e=K.value?.results.value.find(({id:e})=>e===a.value.item)
,t=e&&`found`in e?e.found:void 0
;return l(`section`,{class:`sheet wide`,"aria-label":q(`items.sheet`),children:t?l(oc,{found:t},t.item.item_id):l(`div`,{class:`empty`,role:`status`,children:l(`p`,{children:q(`items.choose`)})})})}
function oc({found:{item:e,at:t,contact_id:n,contact_name:i,snippets:a}}){let o=E(!1)
,s=()=>o.value=!1
;return Q(`.item-text`,a.flatMap(tc)),l(w,{children:[l(`header`,{children:[l(b,{bare:!0,small:!0,class:`back`,iconLabel:q(`sheet.back`),onClick:()=>y({item:``}),children:l(ot,{class:`back-arrow`})}),l(`h2`,{class:`cut`,dir:`auto`,children:i||q(`finds.customer`)}),l(`span`,{class:`soft cut grow`,children:[P(e.kind),r(t),te(t)].join(`, `)}),l(b,{bare:!0,icon:oe,onClick:()=>o.value=!0,children:q(`contacts.open`)})]}),l(`article`,{class:`item-text`,tabIndex:0,children:[l(`h3`,{dir:`auto`,children:e.title}),l(`p`,{dir:`auto`,children:l(nr,{text:[e.text,e.url].filter(Boolean).join(`

`)})})]}),o.value&&l(N,{summary:{contact_id:n,names:i?[i]:[],identifiers:[]},onOpen:({session:e})=>{s(),y({tab:``,item:``,open:e},{step:!0})
},onClose:s})]})}
var sc=[`message`,`note`,`notice`]
;function cc({model:e,pinned:t},n){let{session:r}=e
,{seqs:i=[],words:a=[]}=at(async()=>n?g(`GET /v1/records/{session}/matches`,{path:{session:r},query:{q:n}}):null,`${r} ${n}`).data.value??{}
,o=new Set(e.events.value.filter(({type:e})=>sc.includes(e)).map(({seq:e})=>e))
,s=i.filter(e=>o.has(e))
,c=E(0)
,l=s[c.value]
;Q([`header h2`,...s.map(e=>`[data-seq="${e}"]`)].join(),a),O(()=>{c.value=0
},[n]),O(()=>{let e=document.querySelector(`.sheet [data-seq="${l}"]`)
;return e?.setAttribute(`aria-current`,`true`),e?.scrollIntoView({block:`center`}),()=>e?.removeAttribute(`aria-current`)},[l,t.value>0]);
let u=e=>c.value=(c.value+e+s.length)%s.length
,[d=1/0]=s
,f=2*e.events.value.filter(e=>e.seq>=d).length
;return{count:s.length,index:c.value,rows:f,move:u}}
function lc({one:e,q:t}){let{count:n,index:r,rows:i,move:a}=cc(e,t)
;return rt(()=>(e.pinned.value=i,()=>{e.pinned.value=0
}),[i]),n===0?null:l(`div`,{class:`match-steps`,children:[l(`span`,{role:`status`,children:q(`match.position`,{index:r+1,count:n})}),l(b,{bare:!0,small:!0,class:`previous`,icon:h,iconLabel:q(`match.previous`),disabled:n<2,onClick:()=>a(-1)}),l(b,{bare:!0,small:!0,icon:h,iconLabel:q(`match.next`),disabled:n<2,onClick:()=>a(1)})]})}
var $=(e,t)=>Math.max(0,Math.round((Date.parse(t)-Date.parse(e))/1e3))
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
;return n&&(t.waited=$(n,r||o)),r&&(t.talked=$(r,o)),rr(e)?{...t,talked:$(e[0]?.at??o,o)||null,coaches:[]}:{...t,coaches:t.coaches.filter(e=>!t.agents.includes(e))}}
function dc({one:{session:e,model:t,facts:n}}){let{error:r,run:i}=tt()
;return l(`section`,{class:`record`,children:[l(`h2`,{children:[q(`sheet.title`),an(t.events.value)&&l(`span`,{class:`chip sample`,children:q(`sample`)})]}),n.value.isClosed&&l(el,{all:uc(t.events.value)}),l(`div`,{class:`contact-actions`,children:[l(d,{label:q(`save.title`),icon:S,worded:!0,children:[`json`,`xml`].map(t=>l(b,{bare:!0,onClick:()=>void i(()=>so(e,t)),children:q(`save.one`,{kind:t.toUpperCase()})},t))}),l(un,{of:{session:e}}),l(nn,{model:t})]}),l(ct,{text:r.value})]})}
function el({all:e}){let t=e=>e.map(e=>x(v(e))).join(`, `)
,[n,r]=[t(e.agents),t(e.coaches)]
,a=[[q(`sum.waited`),e.waited!==null&&le(e.waited)],[q(`sum.talked`),e.talked!==null&&le(e.talked)],[q(`sum.result`),i(e.result)],[q(`sum.by`),r?q(`sum.coached`,{agents:n,coaches:r}):n]].filter(([,e])=>e)
;return a.length===0?null:l(`dl`,{class:`facts figures`,children:a.map(([e,t])=>l(`div`,{children:[l(`dt`,{children:e}),l(`dd`,{dir:`auto`,children:t})]},e))})}
export{rs as Finder,ac as ItemSheet,lc as Matches,dc as RecordDetails};
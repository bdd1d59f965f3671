import{Br as o,Cn as ot,Cr as ns,D,En as i,Fn as a,Fr as e,Ft as s,Gt as c,Ir as l,It as u,J,Kn as M,Kr as p,Lr as m,Mn as ee,Mt as te,Nn as h,Pr as ne,Qn as re,Qt as g,Rn as _,Rt as ie,S as ae,Tn as oe,Vn as v,Xr as O,Zr as x,_r as se,at,b,br as le,dr as j,dt,ei as C,et,fr as de,gr as tt,h as nt,in as rt,it,kr as ce,lr,qn as st,qr as ct,rn,ti as w,tn,v as ue,vt as T,w as en,wr as E,x as ut,xn as Q,y,yn as k,yt as A}from"./shared.js";import{D as nn,E as lt,i as an,r as on}from"./channels.js";import{H as sn,S,a as cn,o as ln,y as un}from"./work.js";import{f,l as dn,t as er}from"./contacts.js";import{n as tr,r as N,t as nr}from"./labels.js";import{I as rr,p as ir}from"./talk.js";function ar(e,t,n){if(e.startsWith(`longest_`))return t.numerator>=n.numerator?t:n;let r=t.numerator+n.numerator
,i=(t.denominator??0)+(n.denominator??0)
;return t.denominator===void 0&&n.denominator===void 0?{numerator:r}:{numerator:r,denominator:i}}
function or({numerator:e,denominator:t=1},n){let r=e/t
;if(!n||!Number.isFinite(r)||n===`count`&&r===1)return``;if(n===`milliseconds`)return J(r/1e3);let i=n===`ratio`?`percent`:`decimal`
;return new Intl.NumberFormat(m.value,{style:i,maximumFractionDigits:1}).format(r)}
function P(e,t){try{return new Intl.DateTimeFormat(m.value,{dateStyle:`medium`,timeStyle:`short`,timeZone:t}).format(new Date(e))}catch{return e}}
var sr=20
;async function F(e,t,n){let r={limit:t.has(`q`)?sr:50,...n?{cursor:n}:{}}
,i={...Object.fromEntries(t),...r}
,a={...i,exact_total:!1}
;switch(e){case`conversations`:{let{records:e,erased:t,...n}=await v(`GET /v1/records`,{query:a})
;return{...n,results:e.map(e=>({id:e.session,head:e}))}}case`items`:{let{items:e,...t}=await v(`GET /v1/contacts/items`,{query:a})
;return{...t,results:e.map(e=>({id:e.item.item_id,found:e}))}}case`figure`:{let e={metric:``,from:``,to:``,...i}
,{conversations:t,...n}=await v(`GET /v1/statistics/conversations`,{query:e})
;return{...n,results:t.map(({record:e,...t})=>({id:e.session,head:e,share:t}))}}}}
function cr(e,t,n){let r=new Map(e.map(e=>[e.id,e]))
;for(let e
 of t){let t=r.get(e.id)
;t?`head`in t&&t.share&&`head`in e&&e.share&&r.set(e.id,{...t,share:ar(n,t.share,e.share)}):r.set(e.id,e)
}return n?[...r.values()].sort((e,t)=>I(t)-I(e)):[...r.values()]}
var I=e=>Date.parse(`head`in e?e.head.started:e.found.at)
,t=[`agent`,`queue`,`service`,`channel`,`tag`,`missed_deadline`]
,L={conversations:[`q`,`from`,`to`,`contact`,...t,`state`,`disposition`],items:[`q`,`from`,`to`],figure:[`metric`,`part`,`of`,`from`,`to`,`zone`,`time`,`service_level`,`unit`,`bot`,...t]}
,ur=[`first`,`next`,`idle`,`none`]
,R=({metric:e,tab:t})=>e?`figure`:t===`items`?`items`:`conversations`
,dr=e=>R(e)===`figure`&&e.zone||``
,z=({tag:e=``})=>[...new Set(e.split(`,`))].filter(Boolean)
;function B(e){return L[R(e)].flatMap(t=>(t===`tag`?z(e):[e[t]??``].filter(Boolean)).map(e=>[t,e]))}
var ei=[`open`,`offline`,`closed`]
,V=/^\d{4}-\d{2}-\d{2}$/
,ti=e=>V.test(e)
;function ni(e,t=0){if(!V.test(e))return null;let[n=0,r=0,i=0]=e.split(`-`).map(Number)
,a=new Date(n,r-1,i+t)
;return Number.isNaN(a.getTime())?null:a}
function ri(e){let t=e=>String(e).padStart(2,`0`)
;return`${String(e.getFullYear()).padStart(4,`0`)}-${t(e.getMonth()+1)}-${t(e.getDate())}`}
function H(e,t){let n=ni(t,+(e===`to`))
;return n?function(e){let t=e=>String(Math.floor(e)).padStart(2,`0`)
,n=-e.getTimezoneOffset()
,r=`${n<0?`-`:`+`}${t(Math.abs(n)/60)}:${t(Math.abs(n)%60)}`
;return`${ri(e)}T${t(e.getHours())}:${t(e.getMinutes())}:${t(e.getSeconds())}${r}`}(n):``}
function U(e,t){if(V.test(t))return t;let n=new Date(t)
;return Number.isNaN(n.getTime())?``:ri(e===`to`?new Date(n.getTime()-1):n)}
function ii(e){let t=e.trim()
,[,n,r]=t.match(/^([\w.-]+)\s*=\s*(.+)$/s)??[]
;return n&&r?[n,r]:t.includes(`@`)?[`email`,t]:/^[+\d][\d\s()/-]{4,}$/.test(t)?[`phone`,t]:[`name`,t]}
function ai(e){let t=new URLSearchParams
,n=R(e)!==`figure`
;for(let r
 of L[R(e)]){let i=e[r]
;if(i){if(r===`contact`){let[e,n]=ii(i)
;t.set(`contact.${e}`,n)
}else n&&V.test(i)&&(r===`from`||r===`to`)?t.set(r,H(r,i)):t.set(r,i)
}}return t}
function W({from:e,to:t}){return!!e&&!!t&&Date.parse(t)<=Date.parse(e)&&!(V.test(t)&&t===e)}
var oi=5e3
,si=class{constructor(){this.results=p([]),this.state=p(`asks`),this.refusal=p(null),this.total=p(null),this.isMinimum=p(!1),this.completeFrom=p(``),this.unlisted=p(0),this.isSlow=p(!1),this.view=`conversations`,this.asked=``,this.cursor=null,this.turn=0
}
async search(e){let[t,n]=[R(e),ai(e).toString()]
;t===this.view&&n===this.asked&&this.turn>0&&this.state.peek()!==`refused`||(t!==this.view&&(this.results.value=[]),this.view=t,this.asked=n,await this.reload())
}
async reload(){this.cursor=null,await this.load()
}
async refresh(){let{turn:e}=this
;if(this.view!==`conversations`||this.asked||this.results.peek().length>50||this.state.peek()===`asks`)return;let t=await F(this.view,new URLSearchParams,null).catch(()=>null)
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
try{let i=await de(()=>F(n,r,t),t=>{if(e!==this.turn||t.code===`search_unavailable`)throw t;this.isSlow.value=!0
})
;if(e!==this.turn)return;this.results.value=cr(t?this.results.peek():[],i.results,r.get(`metric`)??``),t||(this.total.value=i.total??null),t||(this.isMinimum.value=i.total_is_minimum??!1),this.unlisted.value=(t?this.unlisted.peek():0)+(i.erased??0)+(i.hidden??0),this.completeFrom.value=i.complete_from??``,this.cursor=i.cursor,this.state.value=i.cursor?`more`:`all`,this.refusal.value=null
}catch(t){if(!(t instanceof j)||e!==this.turn)return;t.status===401&&re(t.code),this.refusal.value=t.details,this.results.value=[],this.completeFrom.value=``,this.unlisted.value=0,this.state.value=`refused`
}finally{e===this.turn&&(this.isSlow.value=!1)
}}
}
,G=p(null)
,K=e({"find.hint":`Exact email, phone or name`,"filter.add":`Filter`,"filter.title":`Filter conversations`,"filter.from":`From`,"filter.to":`To (inclusive)`,"filter.agent":`Agent`,"filter.queue":`Team`,"filter.service":`Service`,"filter.state":`Status`,"filter.disposition":`Outcome`,"filter.contact":`Customer`,"filter.any":`Any`,"filter.go":`Search`,"filter.away":`Remove filter: {filter}`,"filter.allAway":`Clear filters`,"filter.unknown":`No match for “{name}”. Choose from the list.`,"filter.fromIs":`From {day}`,"filter.toIs":`To {day}`,"state.new":`New`,"state.open":`Open`,"state.offline":`Wrap-up`,"state.closed":`Completed`,"finds.title":`Search results`,"finds.some":`{count} loaded, newest first`,"finds.least":`At least {count} results, newest first`,"finds.all":{one:`{count} conversation`,other:`{count} conversations, newest first`},"finds.asks":`Searching…`,"finds.slow":`The server is not responding. Retrying…`,"finds.more":`Show more`,"finds.none":`No matching conversations.`,"finds.noneHow":`Remove a filter or widen the date range.`,"finds.empty":`No conversations yet.`,"finds.emptyHow":`Conversations appear here as soon as they start.`,"finds.refused":`The search is invalid.`,"finds.refusedHow":`{detail}. Change or remove that filter.`,"finds.backwards":`The end date is before the start date.`,"finds.backwardsHow":`Swap the dates or remove one.`,"finds.customer":`Customer`,"save.title":`Export`,"save.csv":`All results as CSV`,"save.json":`All results as JSON`,"save.one":`Transcript as {kind}`,"save.goes":`{count} rows exported`,"save.stop":`Cancel`,"save.tooMany":`A file holds at most a million conversations. Export a shorter period.`,"save.failed":`Export failed. Try again in a moment.`,"sheet.title":`This conversation`,"sheet.again":`Retry`,"sheet.back":`Back to list`,"sum.waited":`Wait time`,"sum.talked":`Duration`,"sum.result":`Outcome`,"sum.by":`Handled by`,"sum.coached":`{agents}, coached by {coaches}`,"contacts.title":`Contacts`,"contacts.open":`Contact`,"text.label":`Search conversations`,"text.hint":`Search all conversations`,"text.noneHow":`Check the spelling, use fewer words, or end a word with * to find its other forms.`,"help.title":`Search tips`,"help.wordsExample":`broken lid`,"help.words":`Both words, anywhere in the conversation`,"help.prefixExample":`refun*`,"help.prefix":`Words that begin with these letters`,"help.phraseExample":`"order number"`,"help.phrase":`This exact phrase, within one message`,"help.more":`Case and accents are ignored. Notes, file names and contact details are searched too. New messages in an open conversation can take five minutes to appear.`,"finds.badText":`Enter at least one letter or digit and at most 64 words. A * must follow at least two characters.`,"finds.incomplete":`The search index is complete from {time}. Older results may be missing.`,"finds.unavailable":`Search is unavailable.`,"finds.unavailableHow":`No server has a search index at the moment. You can still filter by date, customer, agent or team.`,"match.position":`Match {index} of {count}`,"match.previous":`Previous match`,"match.next":`Next match`,sample:`Sample data`,"filter.channel":`Channel`,"filter.web":`Web chat`,"filter.tag":`Tag`,"filter.missed_deadline":`Missed deadline`,"deadline.first":`First reply`,"deadline.next":`Next reply`,"deadline.idle":`Idle agent`,"deadline.none":`None`,"missed.first":`First reply late`,"missed.next":`Next reply late`,"missed.idle":`Agent idle`,"missed.none":`No missed deadline`,"view.title":`Search in`,"view.conversations":`Conversations`,"view.items":`Other interactions`,"items.label":`Search other interactions`,"items.hint":`Words in calls, emails and tickets`,"items.all":{one:`{count} interaction`,other:`{count} interactions, newest first`},"items.none":`No matching interactions.`,"items.noneHow":`Remove a filter or widen the date range.`,"items.empty":`No other interactions yet.`,"items.emptyHow":`Calls, emails and tickets appear here when another system adds them to a contact.`,"items.sheet":`Interaction`,"items.choose":`Select an interaction to view it.`,"figure.title":`Conversations behind the figure`,"figure.filters":`Filters of the report`,"figure.business":`Business hours`,"figure.leave":`Search all`,"figure.noneHow":`No conversation that you can read counts toward this figure.`,"figure.unlisted":{one:`{count} more conversation counts toward this figure, but it was erased or you cannot open it.`,other:`{count} more conversations count toward this figure, but they were erased or you cannot open them.`}},{de:()=>ne(()=>import(`./search-de.js`),[],import.meta.url)})
,ci=(e,t)=>{let n=U(e,t)
;if(!n)return t;let r=new Date(`${n}T12:00:00`)
,i={day:`numeric`,month:`short`,...r.getFullYear()===new Date().getFullYear()?{}:{year:`numeric`}}
;return new Intl.DateTimeFormat(m.value,i).format(r)}
,li=e=>e===`web`?K(`filter.web`):oe(e)
;function ui(e,t,n=``){switch(e){case`from`:case`to`:return K(`filter.${e}Is`,{day:n&&!ti(t)?P(t,n):ci(e,t)});case`agent`:case`bot`:return Q(t);case`queue`:return ee(t);case`service`:return a(t);case`unit`:return se(t);case`channel`:return li(t);case`tag`:return _(t);case`state`:return[`new`,`open`,`offline`,`closed`].includes(t)?K(`state.${t}`):t;case`missed_deadline`:{let e=ur.find(e=>e===t)
;return e?K(`missed.${e}`):t}case`disposition`:return h(t);case`time`:return t===`business`?K(`figure.business`):``;case`metric`:case`part`:case`of`:case`service_level`:return``;case`q`:case`contact`:case`zone`:return t}}
function di(){let e=B(b.value).filter(([e])=>e!==`q`)
;return k(w,{children:e.map(([e,t])=>{let n=ui(e,t)
,r=K(`filter.away`,{filter:`${K(`filter.${e}`)} ${l(n)}`})
;return k(`button`,{type:`button`,class:`chip`,"aria-label":r,title:r,onClick:()=>y(function(e,t,n){let r=t===`tag`?z(e).filter(e=>e!==n):[]
;return{[t]:r.join(`,`)}}(b.value,e,t),{step:!0}),children:[k(`span`,{dir:`auto`,children:n}),k(te,{size:`small`})]},`${e} ${t}`)})})}
function ea({text:e}){let{contacts:t}=er(e)
,n=o(null)
,r=()=>n.value=null
;return k(w,{children:[t.length>0&&k(`ul`,{class:`contact-hits`,"aria-label":K(`contacts.title`),children:t.map(e=>k(`li`,{children:k(`button`,{type:`button`,class:`button bare`,onClick:()=>n.value=e,children:[k(g,{}),k(`b`,{class:`cut`,dir:`auto`,children:tr(e)}),k(`span`,{class:`cut soft`,dir:`auto`,children:nr(e)})]})},e.contact_id))}),n.value&&k(f,{summary:n.value,onOpen:({session:e})=>{r(),y({open:e},{step:!0})
},onClose:r})]})}
function ta(){let e=b.value
;return k(w,{children:[k(`header`,{class:`figure-heading`,children:[k(`div`,{class:`grow`,children:[k(`p`,{class:`small-text soft`,children:K(`figure.title`)}),k(`h2`,{dir:`auto`,children:e.label??se(e.metric??``)})]}),k(T,{small:!0,onClick:()=>y(sn(`all`),{step:!0}),children:K(`figure.leave`)})]}),k(`ul`,{class:`chips`,"aria-label":K(`figure.filters`),children:B(e).map(([t,n])=>{let r=ui(t,n,e.zone)
;return r&&k(`li`,{class:`chip`,dir:`auto`,children:r},`${t} ${n}`)})})]})}
var na=[`contact`,`queue`,`service`,`state`,`disposition`,`channel`,`missed_deadline`]
,ra=8
;function ia(){return k(D,{label:K(`filter.add`),icon:tn,worded:!0,form:!0,class:`add`,children:k(oa,{held:b.value},JSON.stringify(b.value))})}
var aa=()=>i.value?.agents.map(e=>({value:e.agent,label:nt(e)}))??[]
;function oa({held:e}){let t=o(null)
,n=o(``)
,r=R(e)===`items`
,i=i=>{let a=new FormData(i)
,o=e=>String(a.get(e)??``).trim()
,s=o(`agent`)
,c=aa()
,u=t.value===null&&s?{value:e.agent}:en(c,s)
;if(s&&c.length&&!u){n.value=K(`filter.unknown`,{name:l(s)});
return}i.closest(`[popover]`)?.hidePopover();
let J=na.filter(e=>a.has(e)).map(e=>[e,o(e)])
;y({...Object.fromEntries(J),from:H(`from`,o(`from`)),to:H(`to`,o(`to`)),...r?{}:{agent:u?.value??s},tag:[...z(e),o(`tag`)].filter(Boolean).join(`,`),item:``},{step:!0})
}
;return k(`form`,{"aria-label":K(`filter.title`),onSubmit:e=>{e.preventDefault(),i(e.currentTarget)
},children:[k(`div`,{class:`two`,children:[k(A,{label:K(`filter.from`),name:`from`,type:`date`,defaultValue:U(`from`,e.from??``)}),k(A,{label:K(`filter.to`),name:`to`,type:`date`,defaultValue:U(`to`,e.to??``)})]}),!r&&k(A,{label:K(`filter.contact`),hint:K(`find.hint`),name:`contact`,defaultValue:e.contact??``}),!r&&M.value&&k(ca,{held:e.agent??``,text:t,trouble:n}),!r&&k(sa,{held:e}),k(T,{type:`submit`,primary:!0,children:K(`filter.go`)})]})}
function sa({held:e}){let t=i.value
,n=[...new Set(t?.services.flatMap(({dispositions:e})=>e))].sort((e,t)=>e.localeCompare(t))
,r=[`web`,...(t?.channels??[]).map(({channel:e})=>e)]
,o=z(e)
,s=o.length<ra?ot().filter(e=>!o.includes(e)):[]
,c=K(`filter.any`)
;return k(`div`,{class:`two`,children:[k(q,{name:`queue`,held:e,any:c,all:t?.queues.map(({queue:e})=>[e,ee(e)])}),k(q,{name:`service`,held:e,any:c,all:t?.services.map(({service:e})=>[e,a(e)])}),k(q,{name:`state`,held:e,any:c,all:ei.map(e=>[e,K(`state.${e}`)])}),k(q,{name:`disposition`,held:e,any:c,all:n.length?n.map(e=>[e,h(e)]):void 0}),k(q,{name:`channel`,held:e,any:c,all:r.map(e=>[e,li(e)])}),k(q,{name:`missed_deadline`,held:e,any:c,all:ur.map(e=>[e,K(`deadline.${e}`)])}),s.length>0&&k(q,{name:`tag`,held:{},any:c,all:s.map(e=>[e,_(e)])})]})}
function ca({held:e,text:t,trouble:n}){let r=ue(()=>t.value?[t.value]:[])
;return k(ae,{name:`agent`,label:K(`filter.agent`),empty:r,choices:aa(),text:t.value??Q(e),onText:e=>{t.value=e,n.value=``
},trouble:n.value})}
function q({name:e,held:t,any:n,all:r}){let i=t[e]??``
,a=o(i)
,s=K(`filter.${e}`)
;if(!r)return k(A,{label:s,name:e,defaultValue:i});let c=r.map(([e=``,t=e])=>({value:e,label:t}))
;return i&&!c.some(e=>e.value===i)&&c.push({value:i,label:i}),k(A,{label:s,name:e,choices:c,emptyLabel:n,value:a.value,onChange:({currentTarget:e})=>a.value=e.value},c.length)}
function la({snippets:e}){return k(w,{children:e.map(({parts:e},t)=>k(`span`,{class:`snippet`,dir:`auto`,children:e.map(({text:e,match:t},n)=>t?k(`mark`,{children:e},n):e)},t))})}
var ua=(e,t)=>e.isActive(t)||!!e.board.value?.open.some(e=>e.session===t&&e.agent)
;function da({desk:e,head:t,contribution:n}){let{contact:r,identity:i,started:a,disposition:o,snippets:s}=t
,c=dr(b.value)
,l=r.customer&&le(`customer.numbered`,{number:r.customer})
,u={alias:r.email||r.phone||i||l||Object.values(r)[0]||``,time:c?P(a,c):E(a),result:n||h(o??``),snippets:!!s?.length&&k(la,{snippets:s})}
,J=S(t)
,M=J.status===`wrap_up`&&!ua(e,t.session)
;return k(un,{desk:e,entry:M?{...J,status:`closed`}:J,found:u})}
function eo({found:{item:e,at:t,contact_name:n,snippets:r}}){let i=b.value.item===e.item_id
;return k(`li`,{children:k(`a`,{class:`line hit ${i?`here`:``}`,"aria-current":i?`true`:void 0,...ut({item:e.item_id,open:``}),children:[k(ie,{}),k(`b`,{class:`cut`,dir:`auto`,children:e.title}),k(`span`,{class:`time`,children:E(t)}),r.length>0?k(la,{snippets:r}):k(`span`,{class:`last cut`,dir:`auto`,children:e.text}),k(`span`,{class:`details`,children:[k(`span`,{class:`cut grow`,dir:`auto`,children:n}),N(e.kind)]})]})})}
var to=500
,no=1e6
,d=p(null)
;async function ro(e){for(let t=1
;;t+=1){let n={Authorization:`Bearer ${st.peek()?.token??``}`}
,r=await fetch(new URL(e,lr),{headers:n}).catch(()=>null)
;if(r?.ok)return r;if(r&&r.status<500&&r.status!==429)throw new j(r.status,await r.json().catch(()=>null));if(t===8)throw new j(r?.status??0);await tt(250*2**t)
}}
function Y(e,t,n){let r=URL.createObjectURL(new Blob(e,{type:t}))
;Object.assign(document.createElement(`a`),{href:r,download:n}).click(),setTimeout(()=>URL.revokeObjectURL(r),6e4)
}
var io=e=>e.slice(e.indexOf(`
`)+1)
,ao=e=>e.split(`
`).length-1
;async function oo(e,t){d.value={rows:0};
let n=ai(e)
;n.set(`limit`,String(to)),n.set(`format`,t),n.set(`exact_total`,`false`);
let r=[]
;try{for(let e=null
,i=!0
;i||e;i=!1){e&&n.set(`cursor`,e);
let a=await ro(`v1/records?${n}${i&&t===`csv`?`&bom=true`:``}`)
,o
;if(d.value===null)return!1;if(t===`csv`){let t=await a.text()
;r.push(i?`﻿${t}`:io(t)),o=ao(t)-1,e=a.headers.get(`x-next-cursor`)
}else{let t=await a.json()
;r.push(...t.records.map(e=>JSON.stringify(e))),o=t.records.length,e=t.cursor
}if(d.value={rows:d.value.rows+o},e&&d.value.rows>=no)throw RangeError(`too many rows`)}return t===`csv`?Y(r,`text/csv;charset=utf-8`,`conversations.csv`):Y([`[
`,r.join(`,
`),`
]
`],`application/json`,`conversations.json`),!0}finally{d.value=null
}}
async function so(e,t){let n=await ro(`v1/records/${e}/transcript?format=${t}`)
;Y([await n.text()],n.headers.get(`Content-Type`)??``,`conversation-${e}.${t}`)
}
function co(){let e=o(null)
,t=t=>{e.value=null,oo(b.value,t).catch(t=>e.value=t instanceof RangeError?`save.tooMany`:`save.failed`)
}
;return d.value?k(`span`,{class:`row`,role:`status`,children:[K(`save.goes`,{count:d.value.rows}),k(T,{bare:!0,small:!0,onClick:()=>d.value=null,children:K(`save.stop`)})]}):k(w,{children:[e.value&&k(`span`,{role:`alert`,children:K(e.value)}),k(D,{label:K(`save.title`),icon:u,worded:!0,children:[k(T,{bare:!0,onClick:()=>t(`csv`),children:K(`save.csv`)}),k(T,{bare:!0,onClick:()=>t(`json`),children:K(`save.json`)})]})]})}
var lo=1e3
;function uo(){let e=O(null)
,t=b.value.q??``
,n=R(b.value)===`items`?`items`:`text`
;C(()=>{e.current&&e.current.value!==t&&(e.current.value=t)
},[t]);
let r=()=>y({q:e.current?.value.trim()??``,item:``},{step:!0})
;return k(`form`,{class:`find`,role:`search`,onSubmit:e=>{e.preventDefault(),r()
},children:[k(rt,{}),k(`input`,{ref:e,type:`search`,dir:`auto`,maxLength:lo,"aria-label":K(`${n}.label`),placeholder:K(`${n}.hint`),onInput:({currentTarget:e})=>{!e.value&&t&&r()
}}),k(es,{})]})}
function es(){return k(D,{label:K(`help.title`),icon:c,form:!0,class:`bare`,children:k(`div`,{class:`search-help`,children:[k(`dl`,{children:[`words`,`prefix`,`phrase`].map(e=>k(`div`,{children:[k(`dt`,{children:k(`code`,{children:K(`help.${e}Example`)})}),k(`dd`,{children:K(`help.${e}`)})]},e))}),k(`p`,{class:`soft`,children:K(`help.more`)})]})})}
function ts(){return k(`fieldset`,{class:`switch views`,children:[k(`legend`,{class:`unseen`,children:K(`view.title`)}),[`conversations`,`items`].map(e=>k(`label`,{children:[k(`input`,{type:`radio`,name:`view`,checked:R(b.value)===e,onChange:()=>y({tab:e===`items`?e:``,item:``},{step:!0})}),K(`view.${e}`)]},e))]})}
function n({desk:e}){let t=(function(e){let t=ct(()=>new si,[])
;return C(()=>(G.value=t,e.lists.readRest=()=>t.readRest(),()=>{G.value=null
}),[]),C(()=>{t.state.peek()!==`asks`&&t.reload()
},[b.value.q?nn.value:0,e.bulk.total.value&&e.lists.revision.value]),C(()=>{W(b.value)||t.search(b.value)
},[b.value]),C(()=>ln(()=>e.bulk.selected.peek().length>0||void t.refresh(),cn),[]),x(()=>{e.lists.viewRows.value=t.results.value.flatMap(e=>`head`in e?[S(e.head)]:[])
},[t.results.value]),t})(e)
,n=!W(b.value)
,r=n?t.results.value:[]
,i=R(b.value)
,a=function(e){let t=at(async()=>e?v(`GET /v1/statistics/metrics`,{}):null,e).data.value
;return t?[...t.metrics,...t.breakdowns].find(({name:t})=>t===e)?.unit:void 0}(b.value.metric??``)
;return k(`section`,{class:`finder`,"aria-label":K(`finds.title`),children:[k(i===`figure`?ta:rs,{}),k(`div`,{class:`count-line`,children:[k(`span`,{role:`status`,children:n&&as(t)}),r.length>0&&i===`conversations`&&k(co,{})]}),k(`div`,{role:`status`,children:[an.value&&k(`p`,{class:`notice`,children:K(`sample`)}),t.completeFrom.value&&k(`p`,{class:`notice`,children:K(`finds.incomplete`,{time:E(t.completeFrom.value)})}),t.unlisted.value>0&&k(`p`,{class:`notice`,children:K(`figure.unlisted`,{count:t.unlisted.value})})]}),k(`div`,{class:`roll-list`,children:[k(os,{finds:t}),k(`ul`,{children:r.map(t=>`head`in t?k(da,{desk:e,head:t.head,contribution:t.share&&or(t.share,a)},t.id):k(eo,{found:t.found},t.id))}),n&&t.state.value===`more`&&k(ss,{finds:t})]})]})}
function rs(){let{q:e,contact:t}=b.value
,n=R(b.value)===`items`
;return k(w,{children:[k(uo,{}),(n||M.value)&&k(ts,{}),!n&&k(ea,{text:t??e??``}),k(`div`,{class:`chips`,children:[k(di,{}),k(ia,{})]})]})}
var is=1e4
;function as({state:e,results:t,total:n,isMinimum:r,isSlow:i}){let a=t.value.length
;if(e.value===`asks`)return K(i.value?`finds.slow`:`finds.asks`);if(a===0)return``;let o=e.value===`all`?a:n.value
;return o===null?K(`finds.some`,{count:a}):r.value&&e.value!==`all`?K(`finds.least`,{count:Math.max(a,Math.min(o,is))}):K(R(b.value)===`items`?`items.all`:`finds.all`,{count:o})}
function os({finds:e}){let t=R(b.value)
,n=B(b.value).length>0
,r=n&&t!==`figure`&&k(T,{onClick:()=>y(Object.fromEntries(L[t].map(e=>[e,``])),{step:!0}),children:K(`filter.allAway`)})
;if(W(b.value))return k(X,{title:K(`finds.backwards`),how:K(`finds.backwardsHow`),more:r});if(e.state.value===`refused`){let{detail:t=``,title:n=``,code:i,field:a}=e.refusal.value??{}
;if(i===`search_unavailable`){let t=k(T,{onClick:()=>void e.reload(),children:K(`sheet.again`)})
;return k(X,{title:K(`finds.unavailable`),how:K(`finds.unavailableHow`),more:t})}let o=K(`finds.refusedHow`,{detail:l((t||n).replace(/\.$/,``))})
,s=i===`malformed_query`&&a===`q`?K(`finds.badText`):o
;return k(X,{title:K(`finds.refused`),how:s,more:r})}if(e.state.value!==`all`||e.results.value.length>0)return null;let i=n?`none`:`empty`
,a=t===`items`?`items`:`finds`
,o=t===`figure`?`figure.noneHow`:b.value.q?`text.noneHow`:`${a}.${i}How`
;return k(X,{title:K(`${a}.${i}`),how:K(o),more:r})}
function X({title:e,how:t,more:n}){return k(`div`,{class:`empty`,role:`status`,children:[k(`p`,{children:k(`b`,{children:e})}),k(`p`,{children:t}),n]})}
function ss({finds:e}){let t=O(null)
;return C(()=>{if(!t.current)return;let n=new IntersectionObserver(([t])=>{t?.isIntersecting&&e.more()
})
;return n.observe(t.current),()=>n.disconnect()},[]),k(`div`,{ref:t,class:`more`,children:k(T,{bare:!0,onClick:()=>void e.more(),children:K(`finds.more`)})})}
var cs=`search-match`
,ls=/[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}\p{sc=Thai}\p{sc=Khmer}\p{sc=Lao}\p{sc=Myanmar}]/u
,us=/[\p{L}\p{M}]/u
,ds=/\p{N}/u
,ec=({parts:e})=>e.filter(({match:e})=>e).map(({text:e})=>e)
;function tc(e=``,t=``){let n=n=>n.test(e)&&n.test(t)
;return!ls.test(e+t)&&(n(us)||n(ds))}
function nc(e,t){let n=[]
;for(let r=t?e.indexOf(t):-1
;r>=0;r=e.indexOf(t,r+t.length)){let i=r+t.length
;!tc(e[r-1],e[r])&&!tc(e[i-1],e[i])&&n.push([r,i])
}return n}
function rc(e,t){let n=[]
,r=document.createTreeWalker(e,NodeFilter.SHOW_TEXT)
;for(let e=r.nextNode()
;e;e=r.nextNode()){if(e.parentElement?.closest(`.at, .author`))continue;let r=e.nodeValue??``
;for(let[i,a]
of[...new Set(t)].flatMap(e=>nc(r,e))){let t=new Range
;t.setStart(e,i),t.setEnd(e,a),n.push(t)
}}return n}
function Z(e,t){C(()=>{let n=document.querySelector(`main .sheet`)
;if(!n||!(`highlights`in CSS))return;let r=()=>{let r=new Highlight
;for(let i
 of n.querySelectorAll(e))for(let e
 of rc(i,t))r.add(e);
CSS.highlights.set(cs,r)
}
;r();
let i=new MutationObserver(r)
;return i.observe(n,{childList:!0,subtree:!0}),()=>{i.disconnect(),CSS.highlights.delete(cs)
}},[e,t.join(`
`)])
}
function r(){let e=G.value?.results.value.find(({id:e})=>e===b.value.item)
,t=e&&`found`in e?e.found:void 0
;return k(`section`,{class:`sheet wide`,"aria-label":K(`items.sheet`),children:t?k(ic,{found:t},t.item.item_id):k(`div`,{class:`empty`,role:`status`,children:k(`p`,{children:K(`items.choose`)})})})}
function ic({found:{item:e,at:t,contact_id:n,contact_name:r,snippets:i}}){let a=o(!1)
,s=()=>a.value=!1
;return Z(`.item-text`,i.flatMap(ec)),k(w,{children:[k(`header`,{children:[k(T,{bare:!0,small:!0,class:`back`,iconLabel:K(`sheet.back`),onClick:()=>y({item:``}),children:k(rn,{class:`back-arrow`})}),k(`h2`,{class:`cut`,dir:`auto`,children:r||K(`finds.customer`)}),k(`span`,{class:`soft cut grow`,children:[N(e.kind),ns(t),ce(t)].join(`, `)}),k(T,{bare:!0,icon:g,onClick:()=>a.value=!0,children:K(`contacts.open`)})]}),k(`article`,{class:`item-text`,tabIndex:0,children:[k(`h3`,{dir:`auto`,children:e.title}),k(`p`,{dir:`auto`,children:k(rr,{text:[e.text,e.url].filter(Boolean).join(`

`)})})]}),a.value&&k(f,{summary:{contact_id:n,names:r?[r]:[],identifiers:[]},onOpen:({session:e})=>{s(),y({tab:``,item:``,open:e},{step:!0})
},onClose:s})]})}
var ac=[`message`,`note`,`notice`]
;function oc({model:e,pinned:t},n){let{session:r}=e
,{seqs:i=[],words:a=[]}=at(async()=>n?v(`GET /v1/records/{session}/matches`,{path:{session:r},query:{q:n}}):null,`${r} ${n}`).data.value??{}
,s=new Set(e.events.value.filter(({type:e})=>ac.includes(e)).map(({seq:e})=>e))
,c=i.filter(e=>s.has(e))
,l=o(0)
,u=c[l.value]
;Z([`header h2`,...c.map(e=>`[data-seq="${e}"]`)].join(),a),C(()=>{l.value=0
},[n]),C(()=>{let e=document.querySelector(`.sheet [data-seq="${u}"]`)
;return e?.setAttribute(`aria-current`,`true`),e?.scrollIntoView({block:`center`}),()=>e?.removeAttribute(`aria-current`)},[u,t.value>0]);
let J=e=>l.value=(l.value+e+c.length)%c.length
,[M=1/0]=c
,p=2*e.events.value.filter(e=>e.seq>=M).length
;return{count:c.length,index:l.value,rows:p,move:J}}
function sc({one:e,q:t}){let{count:n,index:r,rows:i,move:a}=oc(e,t)
;return x(()=>(e.pinned.value=i,()=>{e.pinned.value=0
}),[i]),n===0?null:k(`div`,{class:`match-steps`,children:[k(`span`,{role:`status`,children:K(`match.position`,{index:r+1,count:n})}),k(T,{bare:!0,small:!0,class:`previous`,icon:s,iconLabel:K(`match.previous`),disabled:n<2,onClick:()=>a(-1)}),k(T,{bare:!0,small:!0,icon:s,iconLabel:K(`match.next`),disabled:n<2,onClick:()=>a(1)})]})}
var $=(e,t)=>Math.max(0,Math.round((Date.parse(t)-Date.parse(e))/1e3))
;function cc({one:{session:e,model:t,facts:n}}){let{error:r,run:i}=it()
;return k(`section`,{class:`record`,children:[k(`h2`,{children:[K(`sheet.title`),on(t.events.value)&&k(`span`,{class:`chip sample`,children:K(`sample`)})]}),n.value.isClosed&&k(lc,{all:function(e){let t={nick:``,waited:null,talked:null,agents:[],coaches:[],result:``,notes:[]}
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
;return n&&(t.waited=$(n,r||o)),r&&(t.talked=$(r,o)),ir(e)?{...t,talked:$(e[0]?.at??o,o)||null,coaches:[]}:{...t,coaches:t.coaches.filter(e=>!t.agents.includes(e))}}(t.events.value)}),k(`div`,{class:`contact-actions`,children:[k(D,{label:K(`save.title`),icon:u,worded:!0,children:[`json`,`xml`].map(t=>k(T,{bare:!0,onClick:()=>void i(()=>so(e,t)),children:K(`save.one`,{kind:t.toUpperCase()})},t))}),k(dn,{of:{session:e}}),k(lt,{model:t})]}),k(dt,{text:r.value})]})}
function lc({all:e}){let t=e=>e.map(e=>l(Q(e))).join(`, `)
,[n,r]=[t(e.agents),t(e.coaches)]
,i=[[K(`sum.waited`),e.waited!==null&&et(e.waited)],[K(`sum.talked`),e.talked!==null&&et(e.talked)],[K(`sum.result`),h(e.result)],[K(`sum.by`),r?K(`sum.coached`,{agents:n,coaches:r}):n]].filter(([,e])=>e)
;return i.length===0?null:k(`dl`,{class:`facts figures`,children:i.map(([e,t])=>k(`div`,{children:[k(`dt`,{children:e}),k(`dd`,{dir:`auto`,children:t})]},e))})}
export{n as Finder,r as ItemSheet,sc as Matches,cc as RecordDetails};
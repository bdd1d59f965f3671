import{Br as s,C as cr,Cn as es,Cr as rc,D as i,En as a,Fn as o,Fr as e,Ft as c,Gt as l,Ir as u,It as M,J as N,Jn as ee,Kr as p,Lr as m,Mt as te,Nn as ne,On as h,Pr as re,Qt as g,Rn as _,Rt as ie,S as ae,Tn as oe,Vn as v,Wn as se,Xr as y,Zr as O,_r as ce,at,b,br as ue,dr as S,dt,ei as C,et,fr as tt,gr as nt,h as rt,in as le,it,kr as ot,lr,qn as w,qr as ct,rn,ti as T,tn,v as de,vt as E,wr as D,x,xn as k,y as en,yn as A,yt as j}from"./shared.js";import{D as ut,E as nn,i as lt,r as an}from"./channels.js";import{H as on,a as sn,c as cn,d,o as ln}from"./work.js";import{f,l as un,t as dn}from"./contacts.js";import{n as er,r as P,t as tr}from"./labels.js";import{I as nr,p as rr}from"./talk.js";function ir(e,t,n){if(e.startsWith(`longest_`))return t.numerator>=n.numerator?t:n;let r=t.numerator+n.numerator
,i=(t.denominator??0)+(n.denominator??0)
;return t.denominator===void 0&&n.denominator===void 0?{numerator:r}:{numerator:r,denominator:i}}
function ar({numerator:e,denominator:t=1},n){let r=e/t
;if(!n||!Number.isFinite(r)||n===`count`&&r===1)return``;if(n===`milliseconds`)return N(r/1e3);let i=n===`ratio`?`percent`:`decimal`
;return new Intl.NumberFormat(m.value,{style:i,maximumFractionDigits:1}).format(r)}
function F(e,t){try{return new Intl.DateTimeFormat(m.value,{dateStyle:`medium`,timeStyle:`short`,timeZone:t}).format(new Date(e))}catch{return e}}
var or=20
;async function I(e,t,n){let r={limit:t.has(`q`)?or:50,...n?{cursor:n}:{}}
,i={...Object.fromEntries(t),...r}
,a={...i,exact_total:!1}
;switch(e){case`conversations`:{let{records:e,erased:t,...n}=await v(`GET /v1/records`,{query:a})
;return{...n,results:e.map(e=>({id:e.session,head:e}))}}case`items`:{let{items:e,...t}=await v(`GET /v1/contacts/items`,{query:a})
;return{...t,results:e.map(e=>({id:e.item.item_id,found:e}))}}case`figure`:{let e={metric:``,from:``,to:``,...i}
,{conversations:t,...n}=await v(`GET /v1/statistics/conversations`,{query:e})
;return{...n,results:t.map(({record:e,...t})=>({id:e.session,head:e,share:t}))}}}}
function sr(e,t,n){let r=new Map(e.map(e=>[e.id,e]))
;for(let e
 of t){let t=r.get(e.id)
;t?`head`in t&&t.share&&`head`in e&&e.share&&r.set(e.id,{...t,share:ir(n,t.share,e.share)}):r.set(e.id,e)
}return n?[...r.values()].sort((e,t)=>L(t)-L(e)):[...r.values()]}
var L=e=>Date.parse(`head`in e?e.head.started:e.found.at)
,t=[`agent`,`queue`,`service`,`channel`,`tag`,`missed_deadline`]
,R={conversations:[`q`,`from`,`to`,`contact`,...t,`state`,`disposition`],items:[`q`,`from`,`to`],figure:[`metric`,`part`,`of`,`from`,`to`,`zone`,`time`,`service_level`,`unit`,`bot`,...t]}
,z=[`first`,`next`,`idle`,`none`]
,B=({metric:e,tab:t})=>e?`figure`:t===`items`?`items`:`conversations`
,st=e=>B(e)===`figure`&&e.zone||``
,V=({tag:e=``})=>[...new Set(e.split(`,`))].filter(Boolean)
;function H(e){return R[B(e)].flatMap(t=>(t===`tag`?V(e):[e[t]??``].filter(Boolean)).map(e=>[t,e]))}
var ur=[`open`,`offline`,`closed`]
,U=/^\d{4}-\d{2}-\d{2}$/
,dr=e=>U.test(e)
;function ei(e,t=0){if(!U.test(e))return null;let[n=0,r=0,i=0]=e.split(`-`).map(Number)
,a=new Date(n,r-1,i+t)
;return Number.isNaN(a.getTime())?null:a}
function ti(e){let t=e=>String(e).padStart(2,`0`)
;return`${String(e.getFullYear()).padStart(4,`0`)}-${t(e.getMonth()+1)}-${t(e.getDate())}`}
function W(e,t){let n=ei(t,+(e===`to`))
;return n?function(e){let t=e=>String(Math.floor(e)).padStart(2,`0`)
,n=-e.getTimezoneOffset()
,r=`${n<0?`-`:`+`}${t(Math.abs(n)/60)}:${t(Math.abs(n)%60)}`
;return`${ti(e)}T${t(e.getHours())}:${t(e.getMinutes())}:${t(e.getSeconds())}${r}`}(n):``}
function G(e,t){if(U.test(t))return t;let n=new Date(t)
;return Number.isNaN(n.getTime())?``:ti(e===`to`?new Date(n.getTime()-1):n)}
function ni(e){let t=e.trim()
,[,n,r]=t.match(/^([\w.-]+)\s*=\s*(.+)$/s)??[]
;return n&&r?[n,r]:t.includes(`@`)?[`email`,t]:/^[+\d][\d\s()/-]{4,}$/.test(t)?[`phone`,t]:[`name`,t]}
function ri(e){let t=new URLSearchParams
,n=B(e)!==`figure`
;for(let r
 of R[B(e)]){let i=e[r]
;if(i){if(r===`contact`){let[e,n]=ni(i)
;t.set(`contact.${e}`,n)
}else n&&U.test(i)&&(r===`from`||r===`to`)?t.set(r,W(r,i)):t.set(r,i)
}}return t}
function K({from:e,to:t}){return!!e&&!!t&&Date.parse(t)<=Date.parse(e)&&!(U.test(t)&&t===e)}
var ii=5e3
,ai=class{constructor(){this.results=p([]),this.state=p(`asks`),this.rejection=p(null),this.total=p(null),this.isMinimum=p(!1),this.completeFrom=p(``),this.unlisted=p(0),this.isSlow=p(!1),this.view=`conversations`,this.queryString=``,this.cursor=null,this.generation=0
}
async search(e){let[t,n]=[B(e),ri(e).toString()]
;t===this.view&&n===this.queryString&&this.generation>0&&this.state.peek()!==`refused`||(t!==this.view&&(this.results.value=[]),this.view=t,this.queryString=n,await this.reload())
}
async reload(){this.cursor=null,await this.load()
}
async refresh(){let{generation:e}=this
;if(this.view!==`conversations`||this.queryString||this.results.peek().length>50||this.state.peek()===`asks`)return;let t=await I(this.view,new URLSearchParams,null).catch(()=>null)
;t&&e===this.generation&&(this.results.value=t.results,this.cursor=t.cursor,this.state.value=t.cursor?`more`:`all`)
}
async loadMore(){this.state.peek()===`more`&&await this.load()
}
async readRest(){for(;this.state.peek()===`more`&&this.results.peek().length<ii;)await this.load()
}
async load(){this.generation+=1;
let{generation:e,cursor:t,view:n}=this
,r=new URLSearchParams(this.queryString)
;this.state.value=`asks`;
try{let i=await tt(()=>I(n,r,t),t=>{if(e!==this.generation||t.code===`search_unavailable`)throw t;this.isSlow.value=!0
})
;if(e!==this.generation)return;this.results.value=sr(t?this.results.peek():[],i.results,r.get(`metric`)??``),t||(this.total.value=i.total??null),t||(this.isMinimum.value=i.total_is_minimum??!1),this.unlisted.value=(t?this.unlisted.peek():0)+(i.erased??0)+(i.hidden??0),this.completeFrom.value=i.complete_from??``,this.cursor=i.cursor,this.state.value=i.cursor?`more`:`all`,this.rejection.value=null
}catch(t){if(!(t instanceof S)||e!==this.generation)return;t.status===401&&se(t.code),this.rejection.value=t.details,this.results.value=[],this.completeFrom.value=``,this.unlisted.value=0,this.state.value=`refused`
}finally{e===this.generation&&(this.isSlow.value=!1)
}}
}
,q=p(null)
,J=e({"find.hint":`Exact email, phone or name`,"filter.add":`Filter`,"filter.title":`Filter conversations`,"filter.from":`From`,"filter.to":`To (inclusive)`,"filter.agent":`Agent`,"filter.queue":`Team`,"filter.service":`Service`,"filter.state":`Status`,"filter.disposition":`Outcome`,"filter.contact":`Customer`,"filter.any":`Any`,"filter.go":`Search`,"filter.away":`Remove filter: {filter}`,"filter.allAway":`Clear filters`,"filter.unknown":`No match for “{name}”. Choose from the list.`,"filter.fromIs":`From {day}`,"filter.toIs":`To {day}`,"state.new":`New`,"state.open":`Open`,"state.offline":`Wrap-up`,"state.closed":`Completed`,"finds.title":`Search results`,"finds.some":`{count} loaded, newest first`,"finds.least":`At least {count} results, newest first`,"finds.all":{one:`{count} conversation`,other:`{count} conversations, newest first`},"finds.asks":`Searching…`,"finds.slow":`The server is not responding. Retrying…`,"finds.more":`Show more`,"finds.none":`No matching conversations.`,"finds.noneHow":`Remove a filter or widen the date range.`,"finds.empty":`No conversations yet.`,"finds.emptyHow":`Conversations appear here as soon as they start.`,"finds.refused":`The search is invalid.`,"finds.refusedHow":`{detail}. Change or remove that filter.`,"finds.backwards":`The end date is before the start date.`,"finds.backwardsHow":`Swap the dates or remove one.`,"finds.customer":`Customer`,"save.title":`Export`,"save.csv":`All results as CSV`,"save.json":`All results as JSON`,"save.one":`Transcript as {kind}`,"save.goes":`{count} rows exported`,"save.stop":`Cancel`,"save.tooMany":`A file holds at most a million conversations. Export a shorter period.`,"save.failed":`Export failed. Try again in a moment.`,"sheet.title":`This conversation`,"sheet.again":`Retry`,"sheet.back":`Back to list`,"sum.waited":`Wait time`,"sum.talked":`Duration`,"sum.result":`Outcome`,"sum.by":`Handled by`,"sum.coached":`{agents}, coached by {coaches}`,"contacts.title":`Contacts`,"contacts.open":`Contact`,"text.label":`Search conversations`,"text.hint":`Search all conversations`,"text.noneHow":`Check the spelling, use fewer words, or end a word with * to find its other forms.`,"help.title":`Search tips`,"help.wordsExample":`broken lid`,"help.words":`Both words, anywhere in the conversation`,"help.prefixExample":`refun*`,"help.prefix":`Words that begin with these letters`,"help.phraseExample":`"order number"`,"help.phrase":`This exact phrase, within one message`,"help.more":`Case and accents are ignored. Notes, file names and contact details are searched too. New messages in an open conversation can take five minutes to appear.`,"finds.badText":`Enter at least one letter or digit and at most 64 words. A * must follow at least two characters.`,"finds.incomplete":`The search index is complete from {time}. Older results may be missing.`,"finds.unavailable":`Search is unavailable.`,"finds.unavailableHow":`No server has a search index at the moment. You can still filter by date, customer, agent or team.`,"match.position":`Match {index} of {count}`,"match.previous":`Previous match`,"match.next":`Next match`,sample:`Sample data`,"filter.channel":`Channel`,"filter.web":`Web chat`,"filter.tag":`Tag`,"filter.missed_deadline":`Missed deadline`,"deadline.first":`First reply`,"deadline.next":`Next reply`,"deadline.idle":`Idle agent`,"deadline.none":`None`,"missed.first":`First reply late`,"missed.next":`Next reply late`,"missed.idle":`Agent idle`,"missed.none":`No missed deadline`,"view.title":`Search in`,"view.conversations":`Conversations`,"view.items":`Other interactions`,"items.label":`Search other interactions`,"items.hint":`Words in calls, emails and tickets`,"items.all":{one:`{count} interaction`,other:`{count} interactions, newest first`},"items.none":`No matching interactions.`,"items.noneHow":`Remove a filter or widen the date range.`,"items.empty":`No other interactions yet.`,"items.emptyHow":`Calls, emails and tickets appear here when another system adds them to a contact.`,"items.sheet":`Interaction`,"items.choose":`Select an interaction to view it.`,"figure.title":`Conversations behind the figure`,"figure.filters":`Filters of the report`,"figure.business":`Business hours`,"figure.leave":`Search all`,"figure.noneHow":`No conversation that you can read counts toward this figure.`,"figure.unlisted":{one:`{count} more conversation counts toward this figure, but it was erased or you cannot open it.`,other:`{count} more conversations count toward this figure, but they were erased or you cannot open them.`}},{de:()=>re(()=>import(`./search-de.js`),[],import.meta.url)})
,oi=(e,t)=>{let n=G(e,t)
;if(!n)return t;let r=new Date(`${n}T12:00:00`)
,i={day:`numeric`,month:`short`,...r.getFullYear()===new Date().getFullYear()?{}:{year:`numeric`}}
;return new Intl.DateTimeFormat(m.value,i).format(r)}
,si=e=>e===`web`?J(`filter.web`):oe(e)
;function ci(e,t,n=``){switch(e){case`from`:case`to`:return J(`filter.${e}Is`,{day:n&&!dr(t)?F(t,n):oi(e,t)});case`agent`:case`bot`:return k(t);case`queue`:return ne(t);case`service`:return o(t);case`unit`:return ce(t);case`channel`:return si(t);case`tag`:return _(t);case`state`:return[`new`,`open`,`offline`,`closed`].includes(t)?J(`state.${t}`):t;case`missed_deadline`:{let e=z.find(e=>e===t)
;return e?J(`missed.${e}`):t}case`disposition`:return h(t);case`time`:return t===`business`?J(`figure.business`):``;case`metric`:case`part`:case`of`:case`service_level`:return``;case`q`:case`contact`:case`zone`:return t}}
function li(){let e=H(x.value).filter(([e])=>e!==`q`)
;return A(T,{children:e.map(([e,t])=>{let n=ci(e,t)
,r=J(`filter.away`,{filter:`${J(`filter.${e}`)} ${u(n)}`})
;return A(`button`,{type:`button`,class:`chip`,"aria-label":r,title:r,onClick:()=>b(function(e,t,n){let r=t===`tag`?V(e).filter(e=>e!==n):[]
;return{[t]:r.join(`,`)}}(x.value,e,t),{step:!0}),children:[A(`span`,{dir:`auto`,children:n}),A(te,{size:`small`})]},`${e} ${t}`)})})}
function ui({text:e}){let{contacts:t}=dn(e)
,n=s(null)
,r=()=>n.value=null
;return A(T,{children:[t.length>0&&A(`ul`,{class:`contact-hits`,"aria-label":J(`contacts.title`),children:t.map(e=>A(`li`,{children:A(`button`,{type:`button`,class:`button bare`,onClick:()=>n.value=e,children:[A(g,{}),A(`b`,{class:`cut`,dir:`auto`,children:er(e)}),A(`span`,{class:`cut soft`,dir:`auto`,children:tr(e)})]})},e.contact_id))}),n.value&&A(f,{summary:n.value,onOpen:({session:e})=>{r(),b({open:e},{step:!0})
},onClose:r})]})}
function di(){let e=x.value
;return A(T,{children:[A(`header`,{class:`figure-heading`,children:[A(`div`,{class:`grow`,children:[A(`p`,{class:`small-text soft`,children:J(`figure.title`)}),A(`h2`,{dir:`auto`,children:e.label??ce(e.metric??``)})]}),A(E,{small:!0,onClick:()=>b(on(`all`),{step:!0}),children:J(`figure.leave`)})]}),A(`ul`,{class:`chips`,"aria-label":J(`figure.filters`),children:H(e).map(([t,n])=>{let r=ci(t,n,e.zone)
;return r&&A(`li`,{class:`chip`,dir:`auto`,children:r},`${t} ${n}`)})})]})}
var ea=[`contact`,`queue`,`service`,`state`,`disposition`,`channel`,`missed_deadline`]
,ta=8
;function na(){return A(i,{label:J(`filter.add`),icon:tn,showsLabel:!0,form:!0,class:`add`,children:A(ia,{filters:x.value},JSON.stringify(x.value))})}
var ra=()=>a.value?.agents.map(e=>({value:e.agent,label:rt(e)}))??[]
;function ia({filters:e}){let t=s(null)
,n=s(``)
,r=B(e)===`items`
,i=i=>{let a=new FormData(i)
,o=e=>String(a.get(e)??``).trim()
,s=o(`agent`)
,c=ra()
,l=t.value===null&&s?{value:e.agent}:cr(c,s)
;if(s&&c.length&&!l){n.value=J(`filter.unknown`,{name:u(s)});
return}i.closest(`[popover]`)?.hidePopover();
let M=ea.filter(e=>a.has(e)).map(e=>[e,o(e)])
;b({...Object.fromEntries(M),from:W(`from`,o(`from`)),to:W(`to`,o(`to`)),...r?{}:{agent:l?.value??s},tag:[...V(e),o(`tag`)].filter(Boolean).join(`,`),item:``},{step:!0})
}
;return A(`form`,{"aria-label":J(`filter.title`),onSubmit:e=>{e.preventDefault(),i(e.currentTarget)
},children:[A(`div`,{class:`two`,children:[A(j,{label:J(`filter.from`),name:`from`,type:`date`,defaultValue:G(`from`,e.from??``)}),A(j,{label:J(`filter.to`),name:`to`,type:`date`,defaultValue:G(`to`,e.to??``)})]}),!r&&A(j,{label:J(`filter.contact`),hint:J(`find.hint`),name:`contact`,defaultValue:e.contact??``}),!r&&w.value&&A(oa,{filters:e.agent??``,text:t,error:n}),!r&&A(aa,{filters:e}),A(E,{type:`submit`,primary:!0,children:J(`filter.go`)})]})}
function aa({filters:e}){let t=a.value
,n=[...new Set(t?.services.flatMap(({dispositions:e})=>e))].sort((e,t)=>e.localeCompare(t))
,r=[`web`,...(t?.channels??[]).map(({channel:e})=>e)]
,i=V(e)
,s=i.length<ta?es().filter(e=>!i.includes(e)):[]
,c=J(`filter.any`)
;return A(`div`,{class:`two`,children:[A(Y,{name:`queue`,filters:e,anyLabel:c,all:t?.queues.map(({queue:e})=>[e,ne(e)])}),A(Y,{name:`service`,filters:e,anyLabel:c,all:t?.services.map(({service:e})=>[e,o(e)])}),A(Y,{name:`state`,filters:e,anyLabel:c,all:ur.map(e=>[e,J(`state.${e}`)])}),A(Y,{name:`disposition`,filters:e,anyLabel:c,all:n.length?n.map(e=>[e,h(e)]):void 0}),A(Y,{name:`channel`,filters:e,anyLabel:c,all:r.map(e=>[e,si(e)])}),A(Y,{name:`missed_deadline`,filters:e,anyLabel:c,all:z.map(e=>[e,J(`deadline.${e}`)])}),s.length>0&&A(Y,{name:`tag`,filters:{},anyLabel:c,all:s.map(e=>[e,_(e)])})]})}
function oa({filters:e,text:t,error:n}){let r=de(()=>t.value?[t.value]:[])
;return A(ae,{name:`agent`,label:J(`filter.agent`),emptyText:r,choices:ra(),text:t.value??k(e),onText:e=>{t.value=e,n.value=``
},error:n.value})}
function Y({name:e,filters:t,anyLabel:n,all:r}){let i=t[e]??``
,a=s(i)
,o=J(`filter.${e}`)
;if(!r)return A(j,{label:o,name:e,defaultValue:i});let c=r.map(([e=``,t=e])=>({value:e,label:t}))
;return i&&!c.some(e=>e.value===i)&&c.push({value:i,label:i}),A(j,{label:o,name:e,choices:c,emptyLabel:n,value:a.value,onChange:({currentTarget:e})=>a.value=e.value},c.length)}
function sa({snippets:e}){return A(T,{children:e.map(({parts:e},t)=>A(`span`,{class:`snippet`,dir:`auto`,children:e.map(({text:e,match:t},n)=>t?A(`mark`,{children:e},n):e)},t))})}
var ca=(e,t)=>e.isActive(t)||!!e.board.value?.open.some(e=>e.session===t&&e.agent)
;function la({desk:e,head:t,contribution:n}){let{contact:r,identity:i,started:a,disposition:o,snippets:s}=t
,c=st(x.value)
,l=r.customer&&ue(`customer.numbered`,{number:r.customer})
,u={alias:r.email||r.phone||i||l||Object.values(r)[0]||``,time:c?F(a,c):D(a),result:n||h(o??``),snippets:!!s?.length&&A(sa,{snippets:s})}
,M=d(t)
,N=M.status===`wrap_up`&&!ca(e,t.session)
;return A(cn,{desk:e,entry:N?{...M,status:`closed`}:M,found:u})}
function ua({found:{item:e,at:t,contact_name:n,snippets:r}}){let i=x.value.item===e.item_id
;return A(`li`,{children:A(`a`,{class:`line hit ${i?`here`:``}`,"aria-current":i?`true`:void 0,...en({item:e.item_id,open:``}),children:[A(ie,{}),A(`b`,{class:`cut`,dir:`auto`,children:e.title}),A(`span`,{class:`time`,children:D(t)}),r.length>0?A(sa,{snippets:r}):A(`span`,{class:`last cut`,dir:`auto`,children:e.text}),A(`span`,{class:`details`,children:[A(`span`,{class:`cut grow`,dir:`auto`,children:n}),P(e.kind)]})]})})}
var da=500
,eo=1e6
,X=p(null)
;async function to(e){for(let t=1
;;t+=1){let n={Authorization:`Bearer ${ee.peek()?.token??``}`}
,r=await fetch(new URL(e,lr),{headers:n}).catch(()=>null)
;if(r?.ok)return r;if(r&&r.status<500&&r.status!==429)throw new S(r.status,await r.json().catch(()=>null));if(t===8)throw new S(r?.status??0);await nt(250*2**t)
}}
function Z(e,t,n){let r=URL.createObjectURL(new Blob(e,{type:t}))
;Object.assign(document.createElement(`a`),{href:r,download:n}).click(),setTimeout(()=>URL.revokeObjectURL(r),6e4)
}
var no=e=>e.slice(e.indexOf(`
`)+1)
,ro=e=>e.split(`
`).length-1
;async function io(e,t){X.value={rows:0};
let n=ri(e)
;n.set(`limit`,String(da)),n.set(`format`,t),n.set(`exact_total`,`false`);
let r=[]
;try{for(let e=null
,i=!0
;i||e;i=!1){e&&n.set(`cursor`,e);
let a=await to(`v1/records?${n}${i&&t===`csv`?`&bom=true`:``}`)
,o
;if(X.value===null)return!1;if(t===`csv`){let t=await a.text()
;r.push(i?`﻿${t}`:no(t)),o=ro(t)-1,e=a.headers.get(`x-next-cursor`)
}else{let t=await a.json()
;r.push(...t.records.map(e=>JSON.stringify(e))),o=t.records.length,e=t.cursor
}if(X.value={rows:X.value.rows+o},e&&X.value.rows>=eo)throw RangeError(`too many rows`)}return t===`csv`?Z(r,`text/csv;charset=utf-8`,`conversations.csv`):Z([`[
`,r.join(`,
`),`
]
`],`application/json`,`conversations.json`),!0}finally{X.value=null
}}
async function ao(e,t){let n=await to(`v1/records/${e}/transcript?format=${t}`)
;Z([await n.text()],n.headers.get(`Content-Type`)??``,`conversation-${e}.${t}`)
}
function oo(){let e=s(null)
,t=t=>{e.value=null,io(x.value,t).catch(t=>e.value=t instanceof RangeError?`save.tooMany`:`save.failed`)
}
;return X.value?A(`span`,{class:`row`,role:`status`,children:[J(`save.goes`,{count:X.value.rows}),A(E,{bare:!0,small:!0,onClick:()=>X.value=null,children:J(`save.stop`)})]}):A(T,{children:[e.value&&A(`span`,{role:`alert`,children:J(e.value)}),A(i,{label:J(`save.title`),icon:M,showsLabel:!0,children:[A(E,{bare:!0,onClick:()=>t(`csv`),children:J(`save.csv`)}),A(E,{bare:!0,onClick:()=>t(`json`),children:J(`save.json`)})]})]})}
var so=1e3
;function co(){let e=y(null)
,t=x.value.q??``
,n=B(x.value)===`items`?`items`:`text`
;C(()=>{e.current&&e.current.value!==t&&(e.current.value=t)
},[t]);
let r=()=>b({q:e.current?.value.trim()??``,item:``},{step:!0})
;return A(`form`,{class:`find`,role:`search`,onSubmit:e=>{e.preventDefault(),r()
},children:[A(le,{}),A(`input`,{ref:e,type:`search`,dir:`auto`,maxLength:so,"aria-label":J(`${n}.label`),placeholder:J(`${n}.hint`),onInput:({currentTarget:e})=>{!e.value&&t&&r()
}}),A(lo,{})]})}
function lo(){return A(i,{label:J(`help.title`),icon:l,form:!0,class:`bare`,children:A(`div`,{class:`search-help`,children:[A(`dl`,{children:[`words`,`prefix`,`phrase`].map(e=>A(`div`,{children:[A(`dt`,{children:A(`code`,{children:J(`help.${e}Example`)})}),A(`dd`,{children:J(`help.${e}`)})]},e))}),A(`p`,{class:`soft`,children:J(`help.more`)})]})})}
function uo(){return A(`fieldset`,{class:`switch views`,children:[A(`legend`,{class:`unseen`,children:J(`view.title`)}),[`conversations`,`items`].map(e=>A(`label`,{children:[A(`input`,{type:`radio`,name:`view`,checked:B(x.value)===e,onChange:()=>b({tab:e===`items`?e:``,item:``},{step:!0})}),J(`view.${e}`)]},e))]})}
function n({desk:e}){let t=(function(e){let t=ct(()=>new ai,[])
;return C(()=>(q.value=t,e.lists.readRest=()=>t.readRest(),()=>{q.value=null
}),[]),C(()=>{t.state.peek()!==`asks`&&t.reload()
},[x.value.q?ut.value:0,e.bulk.total.value&&e.lists.revision.value]),C(()=>{K(x.value)||t.search(x.value)
},[x.value]),C(()=>ln(()=>e.bulk.selected.peek().length>0||void t.refresh(),sn),[]),O(()=>{e.lists.viewRows.value=t.results.value.flatMap(e=>`head`in e?[d(e.head)]:[])
},[t.results.value]),t})(e)
,n=!K(x.value)
,r=n?t.results.value:[]
,i=B(x.value)
,a=function(e){let t=at(async()=>e?v(`GET /v1/statistics/metrics`,{}):null,e).data.value
;return t?[...t.metrics,...t.breakdowns].find(({name:t})=>t===e)?.unit:void 0}(x.value.metric??``)
;return A(`section`,{class:`finder`,"aria-label":J(`finds.title`),children:[A(i===`figure`?di:ts,{}),A(`div`,{class:`count-line`,children:[A(`span`,{role:`status`,children:n&&rs(t)}),r.length>0&&i===`conversations`&&A(oo,{})]}),A(`div`,{role:`status`,children:[lt.value&&A(`p`,{class:`notice`,children:J(`sample`)}),t.completeFrom.value&&A(`p`,{class:`notice`,children:J(`finds.incomplete`,{time:D(t.completeFrom.value)})}),t.unlisted.value>0&&A(`p`,{class:`notice`,children:J(`figure.unlisted`,{count:t.unlisted.value})})]}),A(`div`,{class:`roll-list`,children:[A(is,{finds:t}),A(`ul`,{children:r.map(t=>`head`in t?A(la,{desk:e,head:t.head,contribution:t.share&&ar(t.share,a)},t.id):A(ua,{found:t.found},t.id))}),n&&t.state.value===`more`&&A(as,{finds:t})]})]})}
function ts(){let{q:e,contact:t}=x.value
,n=B(x.value)===`items`
;return A(T,{children:[A(co,{}),(n||w.value)&&A(uo,{}),!n&&A(ui,{text:t??e??``}),A(`div`,{class:`chips`,children:[A(li,{}),A(na,{})]})]})}
var ns=1e4
;function rs({state:e,results:t,total:n,isMinimum:r,isSlow:i}){let a=t.value.length
;if(e.value===`asks`)return J(i.value?`finds.slow`:`finds.asks`);if(a===0)return``;let o=e.value===`all`?a:n.value
;return o===null?J(`finds.some`,{count:a}):r.value&&e.value!==`all`?J(`finds.least`,{count:Math.max(a,Math.min(o,ns))}):J(B(x.value)===`items`?`items.all`:`finds.all`,{count:o})}
function is({finds:e}){let t=B(x.value)
,n=H(x.value).length>0
,r=n&&t!==`figure`&&A(E,{onClick:()=>b(Object.fromEntries(R[t].map(e=>[e,``])),{step:!0}),children:J(`filter.allAway`)})
;if(K(x.value))return A(Q,{title:J(`finds.backwards`),hint:J(`finds.backwardsHow`),more:r});if(e.state.value===`refused`){let{detail:t=``,title:n=``,code:i,field:a}=e.rejection.value??{}
;if(i===`search_unavailable`){let t=A(E,{onClick:()=>void e.reload(),children:J(`sheet.again`)})
;return A(Q,{title:J(`finds.unavailable`),hint:J(`finds.unavailableHow`),more:t})}let o=J(`finds.refusedHow`,{detail:u((t||n).replace(/\.$/,``))})
,s=i===`malformed_query`&&a===`q`?J(`finds.badText`):o
;return A(Q,{title:J(`finds.refused`),hint:s,more:r})}if(e.state.value!==`all`||e.results.value.length>0)return null;let i=n?`none`:`empty`
,a=t===`items`?`items`:`finds`
,o=t===`figure`?`figure.noneHow`:x.value.q?`text.noneHow`:`${a}.${i}How`
;return A(Q,{title:J(`${a}.${i}`),hint:J(o),more:r})}
function Q({title:e,hint:t,more:n}){return A(`div`,{class:`empty`,role:`status`,children:[A(`p`,{children:A(`b`,{children:e})}),A(`p`,{children:t}),n]})}
function as({finds:e}){let t=y(null)
;return C(()=>{if(!t.current)return;let n=new IntersectionObserver(([t])=>{t?.isIntersecting&&e.loadMore()
})
;return n.observe(t.current),()=>n.disconnect()},[]),A(`div`,{ref:t,class:`more`,children:A(E,{bare:!0,onClick:()=>void e.loadMore(),children:J(`finds.more`)})})}
var os=`search-match`
,ss=/[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}\p{sc=Thai}\p{sc=Khmer}\p{sc=Lao}\p{sc=Myanmar}]/u
,cs=/[\p{L}\p{M}]/u
,ls=/\p{N}/u
,us=({parts:e})=>e.filter(({match:e})=>e).map(({text:e})=>e)
;function ds(e=``,t=``){let n=n=>n.test(e)&&n.test(t)
;return!ss.test(e+t)&&(n(cs)||n(ls))}
function ec(e,t){let n=[]
;for(let r=t?e.indexOf(t):-1
;r>=0;r=e.indexOf(t,r+t.length)){let i=r+t.length
;!ds(e[r-1],e[r])&&!ds(e[i-1],e[i])&&n.push([r,i])
}return n}
function tc(e,t){let n=[]
,r=document.createTreeWalker(e,NodeFilter.SHOW_TEXT)
;for(let e=r.nextNode()
;e;e=r.nextNode()){if(e.parentElement?.closest(`.at, .author`))continue;let r=e.nodeValue??``
;for(let[i,a]
of[...new Set(t)].flatMap(e=>ec(r,e))){let t=new Range
;t.setStart(e,i),t.setEnd(e,a),n.push(t)
}}return n}
function nc(e,t){C(()=>{let n=document.querySelector(`main .sheet`)
;if(!n||!(`highlights`in CSS))return;let r=()=>{let r=new Highlight
;for(let i
 of n.querySelectorAll(e))for(let e
 of tc(i,t))r.add(e);
CSS.highlights.set(os,r)
}
;r();
let i=new MutationObserver(r)
;return i.observe(n,{childList:!0,subtree:!0}),()=>{i.disconnect(),CSS.highlights.delete(os)
}},[e,t.join(`
`)])
}
function r(){let e=q.value?.results.value.find(({id:e})=>e===x.value.item)
,t=e&&`found`in e?e.found:void 0
;return A(`section`,{class:`sheet wide`,"aria-label":J(`items.sheet`),children:t?A(ic,{found:t},t.item.item_id):A(`div`,{class:`empty`,role:`status`,children:A(`p`,{children:J(`items.choose`)})})})}
function ic({found:{item:e,at:t,contact_id:n,contact_name:r,snippets:i}}){let a=s(!1)
,o=()=>a.value=!1
;return nc(`.item-text`,i.flatMap(us)),A(T,{children:[A(`header`,{children:[A(E,{bare:!0,small:!0,class:`back`,iconLabel:J(`sheet.back`),onClick:()=>b({item:``}),children:A(rn,{class:`back-arrow`})}),A(`h2`,{class:`cut`,dir:`auto`,children:r||J(`finds.customer`)}),A(`span`,{class:`soft cut grow`,children:[P(e.kind),rc(t),ot(t)].join(`, `)}),A(E,{bare:!0,icon:g,onClick:()=>a.value=!0,children:J(`contacts.open`)})]}),A(`article`,{class:`item-text`,tabIndex:0,children:[A(`h3`,{dir:`auto`,children:e.title}),A(`p`,{dir:`auto`,children:A(nr,{text:[e.text,e.url].filter(Boolean).join(`

`)})})]}),a.value&&A(f,{summary:{contact_id:n,names:r?[r]:[],identifiers:[]},onOpen:({session:e})=>{o(),b({tab:``,item:``,open:e},{step:!0})
},onClose:o})]})}
var ac=[`message`,`note`,`notice`]
;function oc({model:e,extraRows:t},n){let{session:r}=e
,{seqs:i=[],words:a=[]}=at(async()=>n?v(`GET /v1/records/{session}/matches`,{path:{session:r},query:{q:n}}):null,`${r} ${n}`).data.value??{}
,o=new Set(e.events.value.filter(({type:e})=>ac.includes(e)).map(({seq:e})=>e))
,c=i.filter(e=>o.has(e))
,l=s(0)
,u=c[l.value]
;nc([`header h2`,...c.map(e=>`[data-seq="${e}"]`)].join(),a),C(()=>{l.value=0
},[n]),C(()=>{let e=document.querySelector(`.sheet [data-seq="${u}"]`)
;return e?.setAttribute(`aria-current`,`true`),e?.scrollIntoView({block:`center`}),()=>e?.removeAttribute(`aria-current`)},[u,t.value>0]);
let M=e=>l.value=(l.value+e+c.length)%c.length
,[N=1/0]=c
,ee=2*e.events.value.filter(e=>e.seq>=N).length
;return{count:c.length,index:l.value,rows:ee,move:M}}
function sc({conversation:e,q:t}){let{count:n,index:r,rows:i,move:a}=oc(e,t)
;return O(()=>(e.extraRows.value=i,()=>{e.extraRows.value=0
}),[i]),n===0?null:A(`div`,{class:`match-steps`,children:[A(`span`,{role:`status`,children:J(`match.position`,{index:r+1,count:n})}),A(E,{bare:!0,small:!0,class:`previous`,icon:c,iconLabel:J(`match.previous`),disabled:n<2,onClick:()=>a(-1)}),A(E,{bare:!0,small:!0,icon:c,iconLabel:J(`match.next`),disabled:n<2,onClick:()=>a(1)})]})}
var $=(e,t)=>Math.max(0,Math.round((Date.parse(t)-Date.parse(e))/1e3))
;function cc({conversation:{session:e,model:t,facts:n}}){let{error:r,run:a}=it()
;return A(`section`,{class:`record`,children:[A(`h2`,{children:[J(`sheet.title`),an(t.events.value)&&A(`span`,{class:`chip sample`,children:J(`sample`)})]}),n.value.isClosed&&A(lc,{summary:function(e){let t={nick:``,waitSeconds:null,talkSeconds:null,agents:[],coaches:[],result:``,notes:[]}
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
;return n&&(t.waitSeconds=$(n,r||o)),r&&(t.talkSeconds=$(r,o)),rr(e)?{...t,talkSeconds:$(e[0]?.at??o,o)||null,coaches:[]}:{...t,coaches:t.coaches.filter(e=>!t.agents.includes(e))}}(t.events.value)}),A(`div`,{class:`contact-actions`,children:[A(i,{label:J(`save.title`),icon:M,showsLabel:!0,children:[`json`,`xml`].map(t=>A(E,{bare:!0,onClick:()=>void a(()=>ao(e,t)),children:J(`save.one`,{kind:t.toUpperCase()})},t))}),A(un,{of:{session:e}}),A(nn,{model:t})]}),A(dt,{text:r.value})]})}
function lc({summary:e}){let t=e=>e.map(e=>u(k(e))).join(`, `)
,[n,r]=[t(e.agents),t(e.coaches)]
,i=[[J(`sum.waited`),e.waitSeconds!==null&&et(e.waitSeconds)],[J(`sum.talked`),e.talkSeconds!==null&&et(e.talkSeconds)],[J(`sum.result`),h(e.result)],[J(`sum.by`),r?J(`sum.coached`,{agents:n,coaches:r}):n]].filter(([,e])=>e)
;return i.length===0?null:A(`dl`,{class:`facts figures`,children:i.map(([e,t])=>A(`div`,{children:[A(`dt`,{children:e}),A(`dd`,{dir:`auto`,children:t})]},e))})}
export{n as Finder,r as ItemSheet,sc as Matches,cc as RecordDetails};
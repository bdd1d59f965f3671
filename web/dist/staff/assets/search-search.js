import{$n as m,$r as R,An as es,Ar as rc,Bn as i,C as a,Cr as o,D as s,Dr as c,En as l,Et as u,F,Gn as N,Gt as ee,Hn as p,Hr as e,Ht as h,Ir as te,Jn as g,Mn as ne,Nn as _,On as v,Qt as re,S,T as ie,Tt as b,Ur as x,Ut as y,Vr as ae,Wr as C,an,ar,ci as w,cn,ct,dn,ei,er,ft as tt,gr as it,ii,jr as T,nt,pt as at,qr as E,ri as D,si as O,un,v as st,vr as k,vt as le,w as lt,wr as A,x as ut,yr as dt,zn as j,zt as en}from"./shared.js";import{D as tn,E as nn,i as rn,r as oe}from"./channels.js";import{R as on,S as M,l as sn,u as ce,y as ln}from"./work.js";import{f,l as ot,t as ue}from"./contacts.js";import{n as et,r as P,t as tr}from"./labels.js";import{j as nr,u as rr}from"./talk.js";function ir(e,t,n){if(e.startsWith(`longest_`))return t.numerator>=n.numerator?t:n;let r=t.numerator+n.numerator
,i=(t.denominator??0)+(n.denominator??0)
;return t.denominator===void 0&&n.denominator===void 0?{numerator:r}:{numerator:r,denominator:i}}
function se({numerator:e,denominator:t=1},n){let r=e/t
;if(!n||!Number.isFinite(r)||n===`count`&&r===1)return``;if(n===`milliseconds`)return nt(r/1e3);let i=n===`ratio`?`percent`:`decimal`
;return new Intl.NumberFormat(C.value,{style:i,maximumFractionDigits:1}).format(r)}
function d(e,t){try{return new Intl.DateTimeFormat(C.value,{dateStyle:`medium`,timeStyle:`short`,timeZone:t}).format(new Date(e))}catch{return e}}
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
,t=[`agent`,`queue`,`service`,`channel`,`tag`,`missed_deadline`]
,z={conversations:[`q`,`from`,`to`,`contact`,...t,`state`,`disposition`],items:[`q`,`from`,`to`],figure:[`metric`,`part`,`of`,`from`,`to`,`zone`,`time`,`service_level`,`unit`,`bot`,...t]}
,cr=[`first`,`next`,`idle`,`none`]
,B=({metric:e,tab:t})=>e?`figure`:t===`items`?`items`:`conversations`
,lr=e=>B(e)===`figure`&&e.zone||``
,V=({tag:e=``})=>[...new Set(e.split(`,`))].filter(Boolean)
;function H(e){return z[B(e)].flatMap(t=>(t===`tag`?V(e):[e[t]??``].filter(Boolean)).map(e=>[t,e]))}
var ur=[`open`,`offline`,`closed`]
,U=/^\d{4}-\d{2}-\d{2}$/
,dr=e=>U.test(e)
;function de(e,t=0){if(!U.test(e))return null;let[n=0,r=0,i=0]=e.split(`-`).map(Number)
,a=new Date(n,r-1,i+t)
;return Number.isNaN(a.getTime())?null:a}
function ti(e){let t=e=>String(e).padStart(2,`0`)
;return`${String(e.getFullYear()).padStart(4,`0`)}-${t(e.getMonth()+1)}-${t(e.getDate())}`}
function W(e,t){let n=de(t,+(e===`to`))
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
 of z[B(e)]){let i=e[r]
;if(i){if(r===`contact`){let[e,n]=ni(i)
;t.set(`contact.${e}`,n)
}else n&&U.test(i)&&(r===`from`||r===`to`)?t.set(r,W(r,i)):t.set(r,i)
}}return t}
function K({from:e,to:t}){return!!e&&!!t&&Date.parse(t)<=Date.parse(e)&&!(U.test(t)&&t===e)}
var rt=5e3
,ai=class{constructor(){this.results=R([]),this.state=R(`asks`),this.refusal=R(null),this.total=R(null),this.isMinimum=R(!1),this.completeFrom=R(``),this.unlisted=R(0),this.isSlow=R(!1),this.view=`conversations`,this.asked=``,this.cursor=null,this.turn=0
}
async search(e){let[t,n]=[B(e),ri(e).toString()]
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
async readRest(){for(;this.state.peek()===`more`&&this.results.peek().length<rt;)await this.load()
}
async load(){this.turn+=1;
let{turn:e,cursor:t,view:n}=this
,r=new URLSearchParams(this.asked)
;this.state.value=`asks`;
try{let i=await dt(()=>I(n,r,t),t=>{if(e!==this.turn||t.code===`search_unavailable`)throw t;this.isSlow.value=!0
})
;if(e!==this.turn)return;this.results.value=sr(t?this.results.peek():[],i.results,r.get(`metric`)??``),t||(this.total.value=i.total??null),t||(this.isMinimum.value=i.total_is_minimum??!1),this.unlisted.value=(t?this.unlisted.peek():0)+(i.erased??0)+(i.hidden??0),this.completeFrom.value=i.complete_from??``,this.cursor=i.cursor,this.state.value=i.cursor?`more`:`all`,this.refusal.value=null
}catch(t){if(!(t instanceof k)||e!==this.turn)return;t.status===401&&ar(t.code),this.refusal.value=t.details,this.results.value=[],this.completeFrom.value=``,this.unlisted.value=0,this.state.value=`refused`
}finally{e===this.turn&&(this.isSlow.value=!1)
}}
}
,q=R(null)
,J=e({"find.hint":`Exact email, phone or name`,"filter.add":`Filter`,"filter.title":`Filter conversations`,"filter.from":`From`,"filter.to":`To (inclusive)`,"filter.agent":`Agent`,"filter.queue":`Queue`,"filter.service":`Service`,"filter.state":`Status`,"filter.disposition":`Outcome`,"filter.contact":`Customer`,"filter.any":`Any`,"filter.go":`Search`,"filter.away":`Remove filter: {filter}`,"filter.allAway":`Clear filters`,"filter.unknown":`No match for “{name}”. Choose from the list.`,"filter.fromIs":`From {day}`,"filter.toIs":`To {day}`,"state.new":`New`,"state.open":`Open`,"state.offline":`Wrap-up`,"state.closed":`Completed`,"finds.title":`Search results`,"finds.some":`{count} loaded, newest first`,"finds.least":`At least {count} results, newest first`,"finds.all":{one:`{count} conversation`,other:`{count} conversations, newest first`},"finds.asks":`Searching…`,"finds.slow":`The server is not responding. Retrying…`,"finds.more":`Show more`,"finds.none":`No matching conversations.`,"finds.noneHow":`Remove a filter or widen the date range.`,"finds.empty":`No conversations yet.`,"finds.emptyHow":`Conversations appear here as soon as they start.`,"finds.refused":`The search is invalid.`,"finds.refusedHow":`{detail}. Change or remove that filter.`,"finds.backwards":`The end date is before the start date.`,"finds.backwardsHow":`Swap the dates or remove one.`,"finds.customer":`Customer`,"save.title":`Export`,"save.csv":`All results as CSV`,"save.json":`All results as JSON`,"save.one":`Transcript as {kind}`,"save.goes":`{count} rows exported`,"save.stop":`Cancel`,"save.tooMany":`A file holds at most a million conversations. Export a shorter period.`,"save.failed":`Export failed. Try again in a moment.`,"sheet.title":`This conversation`,"sheet.again":`Retry`,"sheet.back":`Back to list`,"sum.waited":`Wait time`,"sum.talked":`Duration`,"sum.result":`Outcome`,"sum.by":`Handled by`,"sum.coached":`{agents}, coached by {coaches}`,"contacts.title":`Contacts`,"contacts.open":`Contact`,"text.label":`Search conversations`,"text.hint":`Search all conversations`,"text.noneHow":`Check the spelling, use fewer words, or end a word with * to find its other forms.`,"help.title":`Search tips`,"help.wordsExample":`broken lid`,"help.words":`Both words, anywhere in the conversation`,"help.prefixExample":`refun*`,"help.prefix":`Words that begin with these letters`,"help.phraseExample":`"order number"`,"help.phrase":`This exact phrase, within one message`,"help.more":`Case and accents are ignored. Notes, file names and contact details are searched too. New messages in an open conversation can take five minutes to appear.`,"finds.badText":`Enter at least one letter or digit and at most 64 words. A * must follow at least two characters.`,"finds.incomplete":`The search index is complete from {time}. Older results may be missing.`,"finds.unavailable":`Search is unavailable.`,"finds.unavailableHow":`No server has a search index at the moment. You can still filter by date, customer, agent or queue.`,"match.position":`Match {index} of {count}`,"match.previous":`Previous match`,"match.next":`Next match`,sample:`Sample data`,"filter.channel":`Channel`,"filter.web":`Web chat`,"filter.tag":`Tag`,"filter.missed_deadline":`Missed deadline`,"deadline.first":`First reply`,"deadline.next":`Next reply`,"deadline.idle":`Idle agent`,"deadline.none":`None`,"missed.first":`First reply late`,"missed.next":`Next reply late`,"missed.idle":`Agent idle`,"missed.none":`No missed deadline`,"view.title":`Search in`,"view.conversations":`Conversations`,"view.items":`Other interactions`,"items.label":`Search other interactions`,"items.hint":`Words in calls, emails and tickets`,"items.all":{one:`{count} interaction`,other:`{count} interactions, newest first`},"items.none":`No matching interactions.`,"items.noneHow":`Remove a filter or widen the date range.`,"items.empty":`No other interactions yet.`,"items.emptyHow":`Calls, emails and tickets appear here when another system adds them to a contact.`,"items.sheet":`Interaction`,"items.choose":`Select an interaction to view it.`,"figure.title":`Conversations behind the figure`,"figure.filters":`Filters of the report`,"figure.business":`Business hours`,"figure.leave":`Search all`,"figure.noneHow":`No conversation that you can read counts toward this figure.`,"figure.unlisted":{one:`{count} more conversation counts toward this figure, but it was erased or you cannot open it.`,other:`{count} more conversations count toward this figure, but they were erased or you cannot open them.`}},{de:()=>ae(()=>import(`./search-de.js`),[],import.meta.url)})
,oi=(e,t)=>{let n=G(e,t)
;if(!n)return t;let r=new Date(`${n}T12:00:00`)
,i={day:`numeric`,month:`short`,...r.getFullYear()===new Date().getFullYear()?{}:{year:`numeric`}}
;return new Intl.DateTimeFormat(C.value,i).format(r)}
,si=e=>e===`web`?J(`filter.web`):ne(e)
;function ci(e,t,n=``){switch(e){case`from`:case`to`:return J(`filter.${e}Is`,{day:n&&!dr(t)?d(t,n):oi(e,t)});case`agent`:case`bot`:return v(t);case`queue`:return j(t);case`service`:return p(t);case`unit`:return A(t);case`channel`:return si(t);case`tag`:return N(t);case`state`:return[`new`,`open`,`offline`,`closed`].includes(t)?J(`state.${t}`):t;case`missed_deadline`:{let e=cr.find(e=>e===t)
;return e?J(`missed.${e}`):t}case`disposition`:return i(t);case`time`:return t===`business`?J(`figure.business`):``;case`metric`:case`part`:case`of`:case`service_level`:return``;case`q`:case`contact`:case`zone`:return t}}
function li(){let e=H(a.value).filter(([e])=>e!==`q`)
;return l(w,{children:e.map(([e,t])=>{let n=ci(e,t)
,r=J(`filter.away`,{filter:`${J(`filter.${e}`)} ${x(n)}`})
;return l(`button`,{type:`button`,class:`chip`,"aria-label":r,title:r,onClick:()=>S(function(e,t,n){let r=t===`tag`?V(e).filter(e=>e!==n):[]
;return{[t]:r.join(`,`)}}(a.value,e,t),{step:!0}),children:[l(`span`,{dir:`auto`,children:n}),l(en,{size:`small`})]},`${e} ${t}`)})})}
function ui({text:e}){let{contacts:t}=ue(e)
,n=E(null)
,r=()=>n.value=null
;return l(w,{children:[t.length>0&&l(`ul`,{class:`contact-hits`,"aria-label":J(`contacts.title`),children:t.map(e=>l(`li`,{children:l(`button`,{type:`button`,class:`button bare`,onClick:()=>n.value=e,children:[l(an,{}),l(`b`,{class:`cut`,dir:`auto`,children:et(e)}),l(`span`,{class:`cut soft`,dir:`auto`,children:tr(e)})]})},e.contact_id))}),n.value&&l(f,{summary:n.value,onOpen:({session:e})=>{r(),S({open:e},{step:!0})
},onClose:r})]})}
function di(){let e=a.value
;return l(w,{children:[l(`header`,{class:`figure-heading`,children:[l(`div`,{class:`grow`,children:[l(`p`,{class:`small-text soft`,children:J(`figure.title`)}),l(`h2`,{dir:`auto`,children:e.label??A(e.metric??``)})]}),l(b,{small:!0,onClick:()=>S(on(`all`),{step:!0}),children:J(`figure.leave`)})]}),l(`ul`,{class:`chips`,"aria-label":J(`figure.filters`),children:H(e).map(([t,n])=>{let r=ci(t,n,e.zone)
;return r&&l(`li`,{class:`chip`,dir:`auto`,children:r},`${t} ${n}`)})})]})}
var ea=[`contact`,`queue`,`service`,`state`,`disposition`,`channel`,`missed_deadline`]
,ta=8
;function na(){return l(F,{label:J(`filter.add`),icon:cn,worded:!0,form:!0,class:`add`,children:l(ia,{held:a.value},JSON.stringify(a.value))})}
var ra=()=>_.value?.agents.map(e=>({value:e.agent,label:st(e)}))??[]
;function ia({held:e}){let t=E(null)
,n=E(``)
,r=B(e)===`items`
,i=i=>{let a=new FormData(i)
,o=e=>String(a.get(e)??``).trim()
,c=o(`agent`)
,l=ra()
,u=t.value===null&&c?{value:e.agent}:s(l,c)
;if(c&&l.length&&!u){n.value=J(`filter.unknown`,{name:x(c)});
return}i.closest(`[popover]`)?.hidePopover();
let F=ea.filter(e=>a.has(e)).map(e=>[e,o(e)])
;S({...Object.fromEntries(F),from:W(`from`,o(`from`)),to:W(`to`,o(`to`)),...r?{}:{agent:u?.value??c},tag:[...V(e),o(`tag`)].filter(Boolean).join(`,`),item:``},{step:!0})
}
;return l(`form`,{"aria-label":J(`filter.title`),onSubmit:e=>{e.preventDefault(),i(e.currentTarget)
},children:[l(`div`,{class:`two`,children:[l(u,{label:J(`filter.from`),name:`from`,type:`date`,defaultValue:G(`from`,e.from??``)}),l(u,{label:J(`filter.to`),name:`to`,type:`date`,defaultValue:G(`to`,e.to??``)})]}),!r&&l(u,{label:J(`filter.contact`),hint:J(`find.hint`),name:`contact`,defaultValue:e.contact??``}),!r&&m.value&&l(oa,{held:e.agent??``,text:t,trouble:n}),!r&&l(aa,{held:e}),l(b,{type:`submit`,primary:!0,children:J(`filter.go`)})]})}
function aa({held:e}){let t=_.value
,n=[...new Set(t?.services.flatMap(({dispositions:e})=>e))].sort((e,t)=>e.localeCompare(t))
,r=[`web`,...(t?.channels??[]).map(({channel:e})=>e)]
,a=V(e)
,o=a.length<ta?es().filter(e=>!a.includes(e)):[]
,s=J(`filter.any`)
;return l(`div`,{class:`two`,children:[l(Y,{name:`queue`,held:e,any:s,all:t?.queues.map(({queue:e})=>[e,j(e)])}),l(Y,{name:`service`,held:e,any:s,all:t?.services.map(({service:e})=>[e,p(e)])}),l(Y,{name:`state`,held:e,any:s,all:ur.map(e=>[e,J(`state.${e}`)])}),l(Y,{name:`disposition`,held:e,any:s,all:n.length?n.map(e=>[e,i(e)]):void 0}),l(Y,{name:`channel`,held:e,any:s,all:r.map(e=>[e,si(e)])}),l(Y,{name:`missed_deadline`,held:e,any:s,all:cr.map(e=>[e,J(`deadline.${e}`)])}),o.length>0&&l(Y,{name:`tag`,held:{},any:s,all:o.map(e=>[e,N(e)])})]})}
function oa({held:e,text:t,trouble:n}){let r=ut(()=>t.value?[t.value]:[])
;return l(ie,{name:`agent`,label:J(`filter.agent`),empty:r,choices:ra(),text:t.value??v(e),onText:e=>{t.value=e,n.value=``
},trouble:n.value})}
function Y({name:e,held:t,any:n,all:r}){let i=t[e]??``
,a=E(i)
,o=J(`filter.${e}`)
;if(!r)return l(u,{label:o,name:e,defaultValue:i});let s=r.map(([e=``,t=e])=>({value:e,label:t}))
;return i&&!s.some(e=>e.value===i)&&s.push({value:i,label:i}),l(u,{label:o,name:e,choices:s,emptyLabel:n,value:a.value,onChange:({currentTarget:e})=>a.value=e.value},s.length)}
function sa({snippets:e}){return l(w,{children:e.map(({parts:e},t)=>l(`span`,{class:`snippet`,dir:`auto`,children:e.map(({text:e,match:t},n)=>t?l(`mark`,{children:e},n):e)},t))})}
var ca=(e,t)=>e.isActive(t)||!!e.board.value?.open.some(e=>e.session===t&&e.agent)
;function la({desk:e,head:t,contribution:n}){let{contact:r,identity:o,started:s,disposition:u,snippets:F}=t
,N=lr(a.value)
,ee=r.customer&&c(`customer.numbered`,{number:r.customer})
,p={alias:r.email||r.phone||o||ee||Object.values(r)[0]||``,time:N?d(s,N):T(s),result:n||i(u??``),snippets:!!F?.length&&l(sa,{snippets:F})}
,m=M(t)
,h=m.status===`wrap_up`&&!ca(e,t.session)
;return l(ln,{desk:e,entry:h?{...m,status:`closed`}:m,found:p})}
function ua({found:{item:e,at:t,contact_name:n,snippets:r}}){let i=a.value.item===e.item_id
;return l(`li`,{children:l(`a`,{class:`line hit ${i?`here`:``}`,"aria-current":i?`true`:void 0,...lt({item:e.item_id,open:``}),children:[l(ee,{}),l(`b`,{class:`cut`,dir:`auto`,children:e.title}),l(`span`,{class:`time`,children:T(t)}),r.length>0?l(sa,{snippets:r}):l(`span`,{class:`last cut`,dir:`auto`,children:e.text}),l(`span`,{class:`details`,children:[l(`span`,{class:`cut grow`,dir:`auto`,children:n}),P(e.kind)]})]})})}
var da=500
,eo=1e6
,X=R(null)
;async function to(e){for(let t=1
;;t+=1){let n={Authorization:`Bearer ${er.peek()?.token??``}`}
,r=await fetch(new URL(e,it),{headers:n}).catch(()=>null)
;if(r?.ok)return r;if(r&&r.status<500&&r.status!==429)throw new k(r.status,await r.json().catch(()=>null));if(t===8)throw new k(r?.status??0);await o(250*2**t)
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
function oo(){let e=E(null)
,t=t=>{e.value=null,io(a.value,t).catch(t=>e.value=t instanceof RangeError?`save.tooMany`:`save.failed`)
}
;return X.value?l(`span`,{class:`row`,role:`status`,children:[J(`save.goes`,{count:X.value.rows}),l(b,{bare:!0,small:!0,onClick:()=>X.value=null,children:J(`save.stop`)})]}):l(w,{children:[e.value&&l(`span`,{role:`alert`,children:J(e.value)}),l(F,{label:J(`save.title`),icon:y,worded:!0,children:[l(b,{bare:!0,onClick:()=>t(`csv`),children:J(`save.csv`)}),l(b,{bare:!0,onClick:()=>t(`json`),children:J(`save.json`)})]})]})}
var so=1e3
;function co(){let e=D(null)
,t=a.value.q??``
,n=B(a.value)===`items`?`items`:`text`
;O(()=>{e.current&&e.current.value!==t&&(e.current.value=t)
},[t]);
let r=()=>S({q:e.current?.value.trim()??``,item:``},{step:!0})
;return l(`form`,{class:`find`,role:`search`,onSubmit:e=>{e.preventDefault(),r()
},children:[l(dn,{}),l(`input`,{ref:e,type:`search`,dir:`auto`,maxLength:so,"aria-label":J(`${n}.label`),placeholder:J(`${n}.hint`),onInput:({currentTarget:e})=>{!e.value&&t&&r()
}}),l(lo,{})]})}
function lo(){return l(F,{label:J(`help.title`),icon:re,form:!0,class:`bare`,children:l(`div`,{class:`search-help`,children:[l(`dl`,{children:[`words`,`prefix`,`phrase`].map(e=>l(`div`,{children:[l(`dt`,{children:l(`code`,{children:J(`help.${e}Example`)})}),l(`dd`,{children:J(`help.${e}`)})]},e))}),l(`p`,{class:`soft`,children:J(`help.more`)})]})})}
function uo(){return l(`fieldset`,{class:`switch views`,children:[l(`legend`,{class:`unseen`,children:J(`view.title`)}),[`conversations`,`items`].map(e=>l(`label`,{children:[l(`input`,{type:`radio`,name:`view`,checked:B(a.value)===e,onChange:()=>S({tab:e===`items`?e:``,item:``},{step:!0})}),J(`view.${e}`)]},e))]})}
function n({desk:e}){let t=(function(e){let t=ei(()=>new ai,[])
;return O(()=>(q.value=t,e.lists.readRest=()=>t.readRest(),()=>{q.value=null
}),[]),O(()=>{t.state.peek()!==`asks`&&t.reload()
},[a.value.q?tn.value:0,e.bulk.total.value&&e.lists.revision.value]),O(()=>{K(a.value)||t.search(a.value)
},[a.value]),O(()=>ce(()=>e.bulk.selected.peek().length>0||void t.refresh(),sn),[]),ii(()=>{e.lists.viewRows.value=t.results.value.flatMap(e=>`head`in e?[M(e.head)]:[])
},[t.results.value]),t})(e)
,n=!K(a.value)
,r=n?t.results.value:[]
,i=B(a.value)
,o=function(e){let t=at(async()=>e?g(`GET /v1/statistics/metrics`,{}):null,e).data.value
;return t?[...t.metrics,...t.breakdowns].find(({name:t})=>t===e)?.unit:void 0}(a.value.metric??``)
;return l(`section`,{class:`finder`,"aria-label":J(`finds.title`),children:[l(i===`figure`?di:ts,{}),l(`div`,{class:`count-line`,children:[l(`span`,{role:`status`,children:n&&rs(t)}),r.length>0&&i===`conversations`&&l(oo,{})]}),l(`div`,{role:`status`,children:[rn.value&&l(`p`,{class:`notice`,children:J(`sample`)}),t.completeFrom.value&&l(`p`,{class:`notice`,children:J(`finds.incomplete`,{time:T(t.completeFrom.value)})}),t.unlisted.value>0&&l(`p`,{class:`notice`,children:J(`figure.unlisted`,{count:t.unlisted.value})})]}),l(`div`,{class:`roll-list`,children:[l(is,{finds:t}),l(`ul`,{children:r.map(t=>`head`in t?l(la,{desk:e,head:t.head,contribution:t.share&&se(t.share,o)},t.id):l(ua,{found:t.found},t.id))}),n&&t.state.value===`more`&&l(as,{finds:t})]})]})}
function ts(){let{q:e,contact:t}=a.value
,n=B(a.value)===`items`
;return l(w,{children:[l(co,{}),(n||m.value)&&l(uo,{}),!n&&l(ui,{text:t??e??``}),l(`div`,{class:`chips`,children:[l(li,{}),l(na,{})]})]})}
var ns=1e4
;function rs({state:e,results:t,total:n,isMinimum:r,isSlow:i}){let o=t.value.length
;if(e.value===`asks`)return J(i.value?`finds.slow`:`finds.asks`);if(o===0)return``;let s=e.value===`all`?o:n.value
;return s===null?J(`finds.some`,{count:o}):r.value&&e.value!==`all`?J(`finds.least`,{count:Math.max(o,Math.min(s,ns))}):J(B(a.value)===`items`?`items.all`:`finds.all`,{count:s})}
function is({finds:e}){let t=B(a.value)
,n=H(a.value).length>0
,r=n&&t!==`figure`&&l(b,{onClick:()=>S(Object.fromEntries(z[t].map(e=>[e,``])),{step:!0}),children:J(`filter.allAway`)})
;if(K(a.value))return l(Q,{title:J(`finds.backwards`),how:J(`finds.backwardsHow`),more:r});if(e.state.value===`refused`){let{detail:t=``,title:n=``,code:i,field:a}=e.refusal.value??{}
;if(i===`search_unavailable`){let t=l(b,{onClick:()=>void e.reload(),children:J(`sheet.again`)})
;return l(Q,{title:J(`finds.unavailable`),how:J(`finds.unavailableHow`),more:t})}let o=J(`finds.refusedHow`,{detail:x((t||n).replace(/\.$/,``))})
,s=i===`malformed_query`&&a===`q`?J(`finds.badText`):o
;return l(Q,{title:J(`finds.refused`),how:s,more:r})}if(e.state.value!==`all`||e.results.value.length>0)return null;let i=n?`none`:`empty`
,o=t===`items`?`items`:`finds`
,s=t===`figure`?`figure.noneHow`:a.value.q?`text.noneHow`:`${o}.${i}How`
;return l(Q,{title:J(`${o}.${i}`),how:J(s),more:r})}
function Q({title:e,how:t,more:n}){return l(`div`,{class:`empty`,role:`status`,children:[l(`p`,{children:l(`b`,{children:e})}),l(`p`,{children:t}),n]})}
function as({finds:e}){let t=D(null)
;return O(()=>{if(!t.current)return;let n=new IntersectionObserver(([t])=>{t?.isIntersecting&&e.more()
})
;return n.observe(t.current),()=>n.disconnect()},[]),l(`div`,{ref:t,class:`more`,children:l(b,{bare:!0,onClick:()=>void e.more(),children:J(`finds.more`)})})}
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
function nc(e,t){O(()=>{let n=document.querySelector(`main .sheet`)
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
function r(){let e=q.value?.results.value.find(({id:e})=>e===a.value.item)
,t=e&&`found`in e?e.found:void 0
;return l(`section`,{class:`sheet wide`,"aria-label":J(`items.sheet`),children:t?l(ic,{found:t},t.item.item_id):l(`div`,{class:`empty`,role:`status`,children:l(`p`,{children:J(`items.choose`)})})})}
function ic({found:{item:e,at:t,contact_id:n,contact_name:r,snippets:i}}){let a=E(!1)
,o=()=>a.value=!1
;return nc(`.item-text`,i.flatMap(us)),l(w,{children:[l(`header`,{children:[l(b,{bare:!0,small:!0,class:`back`,iconLabel:J(`sheet.back`),onClick:()=>S({item:``}),children:l(un,{class:`back-arrow`})}),l(`h2`,{class:`cut`,dir:`auto`,children:r||J(`finds.customer`)}),l(`span`,{class:`soft cut grow`,children:[P(e.kind),rc(t),te(t)].join(`, `)}),l(b,{bare:!0,icon:an,onClick:()=>a.value=!0,children:J(`contacts.open`)})]}),l(`article`,{class:`item-text`,tabIndex:0,children:[l(`h3`,{dir:`auto`,children:e.title}),l(`p`,{dir:`auto`,children:l(nr,{text:[e.text,e.url].filter(Boolean).join(`

`)})})]}),a.value&&l(f,{summary:{contact_id:n,names:r?[r]:[],identifiers:[]},onOpen:({session:e})=>{o(),S({tab:``,item:``,open:e},{step:!0})
},onClose:o})]})}
var ac=[`message`,`note`,`notice`]
;function oc({model:e,pinned:t},n){let{session:r}=e
,{seqs:i=[],words:a=[]}=at(async()=>n?g(`GET /v1/records/{session}/matches`,{path:{session:r},query:{q:n}}):null,`${r} ${n}`).data.value??{}
,o=new Set(e.events.value.filter(({type:e})=>ac.includes(e)).map(({seq:e})=>e))
,s=i.filter(e=>o.has(e))
,c=E(0)
,l=s[c.value]
;nc([`header h2`,...s.map(e=>`[data-seq="${e}"]`)].join(),a),O(()=>{c.value=0
},[n]),O(()=>{let e=document.querySelector(`.sheet [data-seq="${l}"]`)
;return e?.setAttribute(`aria-current`,`true`),e?.scrollIntoView({block:`center`}),()=>e?.removeAttribute(`aria-current`)},[l,t.value>0]);
let u=e=>c.value=(c.value+e+s.length)%s.length
,[F=1/0]=s
,N=2*e.events.value.filter(e=>e.seq>=F).length
;return{count:s.length,index:c.value,rows:N,move:u}}
function sc({one:e,q:t}){let{count:n,index:r,rows:i,move:a}=oc(e,t)
;return ii(()=>(e.pinned.value=i,()=>{e.pinned.value=0
}),[i]),n===0?null:l(`div`,{class:`match-steps`,children:[l(`span`,{role:`status`,children:J(`match.position`,{index:r+1,count:n})}),l(b,{bare:!0,small:!0,class:`previous`,icon:h,iconLabel:J(`match.previous`),disabled:n<2,onClick:()=>a(-1)}),l(b,{bare:!0,small:!0,icon:h,iconLabel:J(`match.next`),disabled:n<2,onClick:()=>a(1)})]})}
var $=(e,t)=>Math.max(0,Math.round((Date.parse(t)-Date.parse(e))/1e3))
;function cc({one:{session:e,model:t,facts:n}}){let{error:r,run:i}=tt()
;return l(`section`,{class:`record`,children:[l(`h2`,{children:[J(`sheet.title`),oe(t.events.value)&&l(`span`,{class:`chip sample`,children:J(`sample`)})]}),n.value.isClosed&&l(lc,{all:function(e){let t={nick:``,waited:null,talked:null,agents:[],coaches:[],result:``,notes:[]}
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
;return n&&(t.waited=$(n,r||o)),r&&(t.talked=$(r,o)),rr(e)?{...t,talked:$(e[0]?.at??o,o)||null,coaches:[]}:{...t,coaches:t.coaches.filter(e=>!t.agents.includes(e))}}(t.events.value)}),l(`div`,{class:`contact-actions`,children:[l(F,{label:J(`save.title`),icon:y,worded:!0,children:[`json`,`xml`].map(t=>l(b,{bare:!0,onClick:()=>void i(()=>ao(e,t)),children:J(`save.one`,{kind:t.toUpperCase()})},t))}),l(ot,{of:{session:e}}),l(nn,{model:t})]}),l(le,{text:r.value})]})}
function lc({all:e}){let t=e=>e.map(e=>x(v(e))).join(`, `)
,[n,r]=[t(e.agents),t(e.coaches)]
,a=[[J(`sum.waited`),e.waited!==null&&ct(e.waited)],[J(`sum.talked`),e.talked!==null&&ct(e.talked)],[J(`sum.result`),i(e.result)],[J(`sum.by`),r?J(`sum.coached`,{agents:n,coaches:r}):n]].filter(([,e])=>e)
;return a.length===0?null:l(`dl`,{class:`facts figures`,children:a.map(([e,t])=>l(`div`,{children:[l(`dt`,{children:e}),l(`dd`,{dir:`auto`,children:t})]},e))})}
export{n as Finder,r as ItemSheet,sc as Matches,cc as RecordDetails};
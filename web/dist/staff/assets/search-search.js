import{$n as e,Ar as t,Bn as n,C as r,E as i,En as a,Et as o,Fn as s,Fr as c,Gn as l,Gt as u,Hn as d,Ht as f,I as p,Ir as ee,Jn as m,Jr as te,Lr as h,Mn as g,O as ne,On as re,Qr as _,Qt as ie,Rr as v,S as ae,T as oe,Tn as y,Tr as b,Tt as x,Ut as se,Vr as S,Zr as ce,_r as le,ar as ue,b as de,ct as C,er as et,fr as w,ft as tt,in as T,jn as nt,ln as rt,ni as E,pr as it,pt as D,qr as O,rt as at,sn as ot,ti as k,un as st,ur as ct,vr as A,vt as lt,w as j,wr as ut,zn as dt,zt as en}from"./shared.js";import{i as tn,m as nn,p as rn,r as an}from"./channels.js";import{c as on,l as sn,m as cn,p as ln,y as un}from"./work.js";import{f as dn,l as er,t as tr}from"./contacts.js";import{n as nr,r as rr,t as ir}from"./labels.js";import{w as ar}from"./talk.js";function or(e,t,n){if(e.startsWith(`longest_`))return t.numerator>=n.numerator?t:n;let r=t.numerator+n.numerator
,i=(t.denominator??0)+(n.denominator??0)
;return t.denominator===void 0&&n.denominator===void 0?{numerator:r}:{numerator:r,denominator:i}}
function sr({numerator:e,denominator:t=1},n){let r=e/t
;if(!n||!Number.isFinite(r)||n===`count`&&r===1)return``;if(n===`milliseconds`)return at(r/1e3);let i=n===`ratio`?`percent`:`decimal`
;return new Intl.NumberFormat(v.value,{style:i,maximumFractionDigits:1}).format(r)}
function cr(e,t){try{return new Intl.DateTimeFormat(v.value,{dateStyle:`medium`,timeStyle:`short`,timeZone:t}).format(new Date(e))}catch{return e}}
var lr=20
;async function M(e,t,n){let r={limit:t.has(`q`)?lr:50,...n?{cursor:n}:{}}
,i={...Object.fromEntries(t),...r}
,a={...i,exact_total:!1}
;switch(e){case`conversations`:{let{records:e,erased:t,...n}=await m(`GET /v1/records`,{query:a})
;return{...n,results:e.map(e=>({id:e.session,head:e}))}}case`items`:{let{items:e,...t}=await m(`GET /v1/contacts/items`,{query:a})
;return{...t,results:e.map(e=>({id:e.item.item_id,found:e}))}}case`figure`:{let e={metric:``,from:``,to:``,...i}
,{conversations:t,...n}=await m(`GET /v1/statistics/conversations`,{query:e})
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
var oi=class{constructor(){this.results=O([]),this.state=O(`asks`),this.refusal=O(null),this.total=O(null),this.isMinimum=O(!1),this.completeFrom=O(``),this.unlisted=O(0),this.isSlow=O(!1),this.view=`conversations`,this.asked=``,this.cursor=null,this.turn=0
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
}catch(t){if(!(t instanceof w)||e!==this.turn)return;t.status===401&&ue(t.code),this.refusal.value=t.details,this.results.value=[],this.completeFrom.value=``,this.unlisted.value=0,this.state.value=`refused`
}finally{e===this.turn&&(this.isSlow.value=!1)
}}
}
,G=O(null)
,K=ee({"find.label":`Search by customer`,"find.hint":`Exact email, phone or name`,"filter.add":`Filter`,"filter.title":`Filter conversations`,"filter.from":`From`,"filter.to":`To (inclusive)`,"filter.agent":`Agent`,"filter.queue":`Queue`,"filter.service":`Service`,"filter.state":`Status`,"filter.disposition":`Outcome`,"filter.contact":`Customer`,"filter.any":`Any`,"filter.go":`Search`,"filter.away":`Remove filter: {filter}`,"filter.allAway":`Clear filters`,"filter.unknown":`No match for “{name}”. Choose from the list.`,"filter.fromIs":`From {day}`,"filter.toIs":`To {day}`,"state.new":`New`,"state.open":`Open`,"state.offline":`Wrap-up`,"state.closed":`Completed`,"finds.title":`Search results`,"finds.some":`{count} loaded, newest first`,"finds.least":`At least {count} results, newest first`,"finds.all":{one:`{count} conversation`,other:`{count} conversations, newest first`},"finds.asks":`Searching…`,"finds.slow":`The server is not responding. Retrying…`,"finds.more":`Show more`,"finds.none":`No matching conversations.`,"finds.noneHow":`Remove a filter or widen the date range.`,"finds.empty":`No conversations yet.`,"finds.emptyHow":`Conversations appear here as soon as they start.`,"finds.refused":`The search is invalid.`,"finds.refusedHow":`{detail}. Change or remove that filter.`,"finds.backwards":`The end date is before the start date.`,"finds.backwardsHow":`Swap the dates or remove one.`,"finds.customer":`Customer`,"save.title":`Export`,"save.csv":`All results as CSV`,"save.json":`All results as JSON`,"save.one":`Transcript as {kind}`,"save.goes":`{count} rows exported`,"save.stop":`Cancel`,"save.failed":`Export failed. Try again in a moment.`,"sheet.title":`This conversation`,"sheet.again":`Retry`,"sheet.back":`Back to list`,"sum.waited":`Wait time`,"sum.talked":`Duration`,"sum.result":`Outcome`,"sum.by":`Handled by`,"sum.coached":`{agents}, coached by {coaches}`,"contacts.title":`Contacts`,"contacts.open":`Contact`,"text.label":`Search conversations`,"text.hint":`Search all conversations`,"text.noneHow":`Check the spelling, use fewer words, or end a word with * to find its other forms.`,"help.title":`Search tips`,"help.wordsExample":`broken lid`,"help.words":`Both words, anywhere in the conversation`,"help.prefixExample":`refun*`,"help.prefix":`Words that begin with these letters`,"help.phraseExample":`"order number"`,"help.phrase":`This exact phrase, within one message`,"help.more":`Case and accents are ignored. Notes, file names and contact details are searched too. New messages in an open conversation can take five minutes to appear.`,"finds.badText":`Enter at least one letter or digit and at most 64 words. A * must follow at least two characters.`,"finds.incomplete":`The search index is complete from {time}. Older results may be missing.`,"finds.unavailable":`Search is unavailable.`,"finds.unavailableHow":`No server has a search index at the moment. You can still filter by date, customer, agent or queue.`,"match.position":`Match {index} of {count}`,"match.previous":`Previous match`,"match.next":`Next match`,sample:`Sample data`,"filter.channel":`Channel`,"filter.web":`Web chat`,"filter.tag":`Tag`,"filter.missed_deadline":`Missed deadline`,"deadline.first":`First reply`,"deadline.next":`Next reply`,"deadline.idle":`Idle agent`,"deadline.none":`None`,"missed.first":`First reply late`,"missed.next":`Next reply late`,"missed.idle":`Agent idle`,"missed.none":`No missed deadline`,"view.title":`Search in`,"view.conversations":`Conversations`,"view.items":`Other interactions`,"items.label":`Search other interactions`,"items.hint":`Words in calls, emails and tickets`,"items.all":{one:`{count} interaction`,other:`{count} interactions, newest first`},"items.none":`No matching interactions.`,"items.noneHow":`Remove a filter or widen the date range.`,"items.empty":`No other interactions yet.`,"items.emptyHow":`Calls, emails and tickets appear here when another system adds them to a contact.`,"items.sheet":`Interaction`,"items.choose":`Select an interaction to view it.`,"figure.title":`Conversations behind the figure`,"figure.filters":`Filters of the report`,"figure.business":`Business hours`,"figure.leave":`Search all`,"figure.noneHow":`No conversation that you can read counts toward this figure.`,"figure.unlisted":{one:`{count} more conversation counts toward this figure, but it was erased or you cannot open it.`,other:`{count} more conversations count toward this figure, but they were erased or you cannot open them.`}},{de:()=>c(()=>import(`./search-de.js`),[],import.meta.url)})
,si=1e3
,q=()=>g.value&&!s()?`contact`:`q`
;function ci(){let e=ce(null)
,t=q()
,n=j.value[t]??``
,i=t===`contact`?`find`:L(j.value)===`items`?`items`:`text`
;k(()=>{e.current&&e.current.value!==n&&(e.current.value=n)
},[n]);
let a=()=>r({[t]:e.current?.value.trim()??``,item:``},{step:!0})
;return y(`form`,{class:`find`,role:`search`,onSubmit:e=>{e.preventDefault(),a()
},children:[y(st,{}),y(`input`,{ref:e,type:`search`,dir:`auto`,maxLength:si,"aria-label":K(`${i}.label`),placeholder:K(`${i}.hint`),onInput:({currentTarget:e})=>{!e.value&&n&&a()
}}),t===`q`&&y(li,{})]})}
function li(){return y(p,{label:K(`help.title`),icon:ie,form:!0,class:`bare`,children:y(`div`,{class:`search-help`,children:[y(`dl`,{children:[`words`,`prefix`,`phrase`].map(e=>y(`div`,{children:[y(`dt`,{children:y(`code`,{children:K(`help.${e}Example`)})}),y(`dd`,{children:K(`help.${e}`)})]},e))}),y(`p`,{class:`soft`,children:K(`help.more`)})]})})}
var ui=(e,t)=>{let n=U(e,t)
;if(!n)return t;let r=new Date(`${n}T12:00:00`)
,i={day:`numeric`,month:`short`,...r.getFullYear()===new Date().getFullYear()?{}:{year:`numeric`}}
;return new Intl.DateTimeFormat(v.value,i).format(r)}
,di=e=>e===`web`?K(`filter.web`):nt(e)
;function ea(e,t,r=``){switch(e){case`from`:case`to`:return K(`filter.${e}Is`,{day:r&&!ti(t)?cr(t,r):ui(e,t)});case`agent`:case`bot`:return a(t);case`queue`:return dt(t);case`service`:return d(t);case`unit`:return A(t);case`channel`:return di(t);case`tag`:return l(t);case`state`:return[`new`,`open`,`offline`,`closed`].includes(t)?K(`state.${t}`):t;case`missed_deadline`:{let e=I.find(e=>e===t)
;return e?K(`missed.${e}`):t}case`disposition`:return n(t);case`time`:return t===`business`?K(`figure.business`):``;case`metric`:case`part`:case`of`:case`service_level`:return``;case`q`:case`contact`:case`zone`:return t}}
function ta(){let e=z(j.value).filter(([e])=>e!==q())
;return y(E,{children:e.map(([e,t])=>{let n=ea(e,t)
,i=K(`filter.away`,{filter:`${K(`filter.${e}`)} ${h(n)}`})
;return y(`button`,{type:`button`,class:`chip`,"aria-label":i,title:i,onClick:()=>r(function(e,t,n){let r=t===`tag`?R(e).filter(e=>e!==n):[]
;return{[t]:r.join(`,`)}}(j.value,e,t),{step:!0}),children:[y(`span`,{dir:`auto`,children:n}),y(en,{size:`small`})]},`${e} ${t}`)})})}
function na({text:e}){let{contacts:t}=tr(e)
,n=S(null)
,i=()=>n.value=null
;return y(E,{children:[t.length>0&&y(`ul`,{class:`contact-hits`,"aria-label":K(`contacts.title`),children:t.map(e=>y(`li`,{children:y(`button`,{type:`button`,class:`button bare`,onClick:()=>n.value=e,children:[y(T,{}),y(`b`,{class:`cut`,dir:`auto`,children:nr(e)}),y(`span`,{class:`cut soft`,dir:`auto`,children:ir(e)})]})},e.contact_id))}),n.value&&y(dn,{summary:n.value,onOpen:({session:e})=>{i(),r({open:e},{step:!0})
},onClose:i})]})}
function ra(){let e=j.value
;return y(E,{children:[y(`header`,{class:`figure-heading`,children:[y(`div`,{class:`grow`,children:[y(`p`,{class:`small-text soft`,children:K(`figure.title`)}),y(`h2`,{dir:`auto`,children:e.label??A(e.metric??``)})]}),y(x,{small:!0,onClick:()=>r(un(`all`),{step:!0}),children:K(`figure.leave`)})]}),y(`ul`,{class:`chips`,"aria-label":K(`figure.filters`),children:z(e).map(([t,n])=>{let r=ea(t,n,e.zone)
;return r&&y(`li`,{class:`chip`,dir:`auto`,children:r},`${t} ${n}`)})})]})}
var ia=[`contact`,`queue`,`service`,`state`,`disposition`,`channel`,`missed_deadline`]
,aa=8
;function oa(){return y(p,{label:K(`filter.add`),icon:ot,worded:!0,form:!0,class:`add`,children:y(ca,{held:j.value},JSON.stringify(j.value))})}
var sa=()=>g.value?.agents.map(e=>({value:e.agent,label:de(e)}))??[]
;function ca({held:t}){let n=S(null)
,i=S(``)
,a=L(t)===`items`
,s=e=>{let o=new FormData(e)
,s=e=>String(o.get(e)??``).trim()
,c=s(`agent`)
,l=sa()
,u=n.value===null&&c?{value:t.agent}:ne(l,c)
;if(c&&l.length&&!u){i.value=K(`filter.unknown`,{name:h(c)});
return}e.closest(`[popover]`)?.hidePopover();
let d=ia.filter(e=>o.has(e)).map(e=>[e,s(e)])
;r({...Object.fromEntries(d),from:H(`from`,s(`from`)),to:H(`to`,s(`to`)),...a?{}:{agent:u?.value??c},tag:[...R(t),s(`tag`)].filter(Boolean).join(`,`),item:``},{step:!0})
}
;return y(`form`,{"aria-label":K(`filter.title`),onSubmit:e=>{e.preventDefault(),s(e.currentTarget)
},children:[y(`div`,{class:`two`,children:[y(o,{label:K(`filter.from`),name:`from`,type:`date`,defaultValue:U(`from`,t.from??``)}),y(o,{label:K(`filter.to`),name:`to`,type:`date`,defaultValue:U(`to`,t.to??``)})]}),!a&&q()===`q`&&y(o,{label:K(`filter.contact`),hint:K(`find.hint`),name:`contact`,defaultValue:t.contact??``}),!a&&e.value&&y(ua,{held:t.agent??``,text:n,trouble:i}),!a&&y(la,{held:t}),y(x,{type:`submit`,primary:!0,children:K(`filter.go`)})]})}
function la({held:e}){let t=g.value
,r=[...new Set(t?.services.flatMap(({dispositions:e})=>e))].sort((e,t)=>e.localeCompare(t))
,i=[`web`,...(t?.channels??[]).map(({channel:e})=>e)]
,a=R(e)
,o=a.length<aa?re().filter(e=>!a.includes(e)):[]
,c=K(`filter.any`)
;return y(`div`,{class:`two`,children:[y(J,{name:`queue`,held:e,any:c,all:t?.queues.map(({queue:e})=>[e,dt(e)])}),y(J,{name:`service`,held:e,any:c,all:t?.services.map(({service:e})=>[e,d(e)])}),y(J,{name:`state`,held:e,any:c,all:ei.map(e=>[e,K(`state.${e}`)])}),y(J,{name:`disposition`,held:e,any:c,all:r.length?r.map(e=>[e,n(e)]):void 0}),s()&&y(E,{children:[y(J,{name:`channel`,held:e,any:c,all:i.map(e=>[e,di(e)])}),y(J,{name:`missed_deadline`,held:e,any:c,all:I.map(e=>[e,K(`deadline.${e}`)])})]}),o.length>0&&y(J,{name:`tag`,held:{},any:c,all:o.map(e=>[e,l(e)])})]})}
function ua({held:e,text:t,trouble:n}){let r=ae(()=>t.value?[t.value]:[])
;return y(i,{name:`agent`,label:K(`filter.agent`),empty:r,choices:sa(),text:t.value??a(e),onText:e=>{t.value=e,n.value=``
},trouble:n.value})}
function J({name:e,held:t,any:n,all:r}){let i=t[e]??``
,a=S(i)
,s=K(`filter.${e}`)
;if(!r)return y(o,{label:s,name:e,defaultValue:i});let c=r.map(([e=``,t=e])=>({value:e,label:t}))
;return i&&!c.some(e=>e.value===i)&&c.push({value:i,label:i}),y(o,{label:s,name:e,choices:c,emptyLabel:n,value:a.value,onChange:({currentTarget:e})=>a.value=e.value},c.length)}
function da({snippets:e}){return y(E,{children:e.map(({parts:e},t)=>y(`span`,{class:`snippet`,dir:`auto`,children:e.map(({text:e,match:t},n)=>t?y(`mark`,{children:e},n):e)},t))})}
var eo=(e,t)=>e.isActive(t)||!!e.board.value?.open.some(e=>e.session===t&&e.agent)
;function to({desk:e,head:t,contribution:r}){let{contact:i,identity:a,started:o,disposition:s,snippets:c}=t
,l=dr(j.value)
,u={alias:i.email||i.phone||a||Object.values(i)[0]||``,time:l?cr(o,l):b(o),result:r||n(s??``),snippets:!!c?.length&&y(da,{snippets:c})}
,d=cn(t)
,f=d.status===`wrap_up`&&!eo(e,t.session)
;return y(ln,{desk:e,entry:f?{...d,status:`closed`}:d,found:u})}
function no({found:{item:e,at:t,contact_name:n,snippets:r}}){let i=j.value.item===e.item_id
;return y(`li`,{children:y(`a`,{class:`line hit ${i?`here`:``}`,"aria-current":i?`true`:void 0,...oe({item:e.item_id,open:``}),children:[y(u,{}),y(`b`,{class:`cut`,dir:`auto`,children:e.title}),y(`span`,{class:`time`,children:b(t)}),r.length>0?y(da,{snippets:r}):y(`span`,{class:`last cut`,dir:`auto`,children:e.text}),y(`span`,{class:`details`,children:[y(`span`,{class:`cut grow`,dir:`auto`,children:n}),rr(e.kind)]})]})})}
var ro=500
,io=1e6
,Y=O(null)
;async function X(e){for(let t=1
;;t+=1){let n={Authorization:`Bearer ${et.peek()?.token??``}`}
,r=await fetch(new URL(e,ct),{headers:n}).catch(()=>null)
;if(r?.ok)return r;if(r&&r.status<500&&r.status!==429)throw new w(r.status,await r.json().catch(()=>null));if(t===8)throw new w(r?.status??0);await le(250*2**t)
}}
var ao=e=>X(`${e}&bom=true`).catch(t=>t instanceof w&&!t.retryable?X(e):Promise.reject(t))
;function Z(e,t,n){let r=URL.createObjectURL(new Blob(e,{type:t}))
;Object.assign(document.createElement(`a`),{href:r,download:n}).click(),setTimeout(()=>URL.revokeObjectURL(r),6e4)
}
var oo=e=>e.slice(e.indexOf(`
`)+1)
,so=e=>e.split(`
`).length-1
;async function co(e,t){Y.value={rows:0};
let n=ai(e)
;n.set(`limit`,String(ro)),n.set(`format`,t),n.set(`exact_total`,`false`);
let r=[]
;try{for(let e=null
,i=!0
;i||e;i=!1){e&&n.set(`cursor`,e);
let a=await(i&&t===`csv`?ao:X)(`v1/records?${n}`)
,o
;if(Y.value===null)return!1;if(t===`csv`){let t=await a.text()
;r.push(i?`﻿${t}`:oo(t)),o=so(t)-1,e=a.headers.get(`x-next-cursor`)
}else{let t=await a.json()
;r.push(...t.records.map(e=>JSON.stringify(e))),o=t.records.length,e=t.cursor
}if(Y.value={rows:Y.value.rows+o},Y.value.rows>=io)break}return t===`csv`?Z(r,`text/csv;charset=utf-8`,`conversations.csv`):Z([`[
`,r.join(`,
`),`
]
`],`application/json`,`conversations.json`),!0}finally{Y.value=null
}}
async function lo(e,t){let n=await X(`v1/records/${e}/transcript?format=${t}`)
;Z([await n.text()],n.headers.get(`Content-Type`)??``,`conversation-${e}.${t}`)
}
function uo(){let e=S(!1)
,t=t=>{e.value=!1,co(j.value,t).catch(()=>e.value=!0)
}
;return Y.value?y(`span`,{class:`row`,role:`status`,children:[K(`save.goes`,{count:Y.value.rows}),y(x,{bare:!0,small:!0,onClick:()=>Y.value=null,children:K(`save.stop`)})]}):y(E,{children:[e.value&&y(`span`,{role:`alert`,children:K(`save.failed`)}),y(p,{label:K(`save.title`),icon:se,worded:!0,children:[y(x,{bare:!0,onClick:()=>t(`csv`),children:K(`save.csv`)}),y(x,{bare:!0,onClick:()=>t(`json`),children:K(`save.json`)})]})]})}
function es(){return y(`fieldset`,{class:`switch views`,children:[y(`legend`,{class:`unseen`,children:K(`view.title`)}),[`conversations`,`items`].map(e=>y(`label`,{children:[y(`input`,{type:`radio`,name:`view`,checked:L(j.value)===e,onChange:()=>r({tab:e===`items`?e:``,item:``},{step:!0})}),K(`view.${e}`)]},e))]})}
function ts(e){let t=te(()=>new oi,[])
;return k(()=>(G.value=t,()=>{G.value=null
}),[]),k(()=>{t.state.peek()!==`asks`&&t.reload()
},[j.value.q?nn.value:0,e.bulk.total.value&&e.lists.revision.value]),k(()=>{W(j.value)||t.search(j.value)
},[j.value]),k(()=>sn(()=>e.bulk.selected.peek().length>0||void t.refresh(),on),[]),_(()=>{e.lists.viewRows.value=t.results.value.flatMap(e=>`head`in e?[cn(e.head)]:[])
},[t.results.value]),t}
function ns({desk:e}){let t=ts(e)
,n=!W(j.value)
,r=n?t.results.value:[]
,i=L(j.value)
,a=function(e){let t=D(async()=>e?m(`GET /v1/statistics/metrics`,{}):null,e).data.value
;return t?[...t.metrics,...t.breakdowns].find(({name:t})=>t===e)?.unit:void 0}(j.value.metric??``)
;return y(`section`,{class:`finder`,"aria-label":K(`finds.title`),children:[y(i===`figure`?ra:rs,{}),y(`div`,{class:`count-line`,children:[y(`span`,{role:`status`,children:n&&as(t)}),r.length>0&&i===`conversations`&&y(uo,{})]}),y(`div`,{role:`status`,children:[tn.value&&y(`p`,{class:`notice`,children:K(`sample`)}),t.completeFrom.value&&y(`p`,{class:`notice`,children:K(`finds.incomplete`,{time:b(t.completeFrom.value)})}),t.unlisted.value>0&&y(`p`,{class:`notice`,children:K(`figure.unlisted`,{count:t.unlisted.value})})]}),y(`div`,{class:`roll-list`,children:[y(os,{finds:t}),y(`ul`,{children:r.map(t=>`head`in t?y(to,{desk:e,head:t.head,contribution:t.share&&sr(t.share,a)},t.id):y(no,{found:t.found},t.id))}),n&&t.state.value===`more`&&y(ss,{finds:t})]})]})}
function rs(){let{q:t,contact:n}=j.value
,r=L(j.value)===`items`
;return y(E,{children:[y(ci,{}),(r||s()&&e.value)&&y(es,{}),s()&&!r&&y(na,{text:n??t??``}),y(`div`,{class:`chips`,children:[y(ta,{}),y(oa,{})]})]})}
var is=1e4
;function as({state:e,results:t,total:n,isMinimum:r,isSlow:i}){let a=t.value.length
;if(e.value===`asks`)return K(i.value?`finds.slow`:`finds.asks`);if(a===0)return``;let o=e.value===`all`?a:n.value
;return o===null?K(`finds.some`,{count:a}):r.value&&e.value!==`all`?K(`finds.least`,{count:Math.max(a,Math.min(o,is))}):K(L(j.value)===`items`?`items.all`:`finds.all`,{count:o})}
function os({finds:e}){let t=L(j.value)
,n=z(j.value).length>0
,i=n&&t!==`figure`&&y(x,{onClick:()=>r(Object.fromEntries(F[t].map(e=>[e,``])),{step:!0}),children:K(`filter.allAway`)})
;if(W(j.value))return y(Q,{title:K(`finds.backwards`),how:K(`finds.backwardsHow`),more:i});if(e.state.value===`refused`){let{detail:t=``,title:n=``,code:r,field:a}=e.refusal.value??{}
;if(r===`search_unavailable`){let t=y(x,{onClick:()=>void e.reload(),children:K(`sheet.again`)})
;return y(Q,{title:K(`finds.unavailable`),how:K(`finds.unavailableHow`),more:t})}let o=K(`finds.refusedHow`,{detail:h((t||n).replace(/\.$/,``))})
,s=r===`malformed_query`&&a===`q`?K(`finds.badText`):o
;return y(Q,{title:K(`finds.refused`),how:s,more:i})}if(e.state.value!==`all`||e.results.value.length>0)return null;let a=n?`none`:`empty`
,o=t===`items`?`items`:`finds`
,s=t===`figure`?`figure.noneHow`:j.value.q?`text.noneHow`:`${o}.${a}How`
;return y(Q,{title:K(`${o}.${a}`),how:K(s),more:i})}
function Q({title:e,how:t,more:n}){return y(`div`,{class:`empty`,role:`status`,children:[y(`p`,{children:y(`b`,{children:e})}),y(`p`,{children:t}),n]})}
function ss({finds:e}){let t=ce(null)
;return k(()=>{if(!t.current)return;let n=new IntersectionObserver(([t])=>{t?.isIntersecting&&e.more()
})
;return n.observe(t.current),()=>n.disconnect()},[]),y(`div`,{ref:t,class:`more`,children:y(x,{bare:!0,onClick:()=>void e.more(),children:K(`finds.more`)})})}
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
function ic(e,t){k(()=>{let n=document.querySelector(`main .sheet`)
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
function ac(){let e=G.value?.results.value.find(({id:e})=>e===j.value.item)
,t=e&&`found`in e?e.found:void 0
;return y(`section`,{class:`sheet wide`,"aria-label":K(`items.sheet`),children:t?y(oc,{found:t},t.item.item_id):y(`div`,{class:`empty`,role:`status`,children:y(`p`,{children:K(`items.choose`)})})})}
function oc({found:{item:e,at:n,contact_id:i,contact_name:a,snippets:o}}){let s=S(!1)
,c=()=>s.value=!1
;return ic(`.item-text`,o.flatMap(ec)),y(E,{children:[y(`header`,{children:[y(x,{bare:!0,small:!0,class:`back`,iconLabel:K(`sheet.back`),onClick:()=>r({item:``}),children:y(rt,{class:`back-arrow`})}),y(`h2`,{class:`cut`,dir:`auto`,children:a||K(`finds.customer`)}),y(`span`,{class:`soft cut grow`,children:[rr(e.kind),ut(n),t(n)].join(`, `)}),y(x,{bare:!0,icon:T,onClick:()=>s.value=!0,children:K(`contacts.open`)})]}),y(`article`,{class:`item-text`,tabIndex:0,children:[y(`h3`,{dir:`auto`,children:e.title}),y(`p`,{dir:`auto`,children:y(ar,{text:[e.text,e.url].filter(Boolean).join(`

`)})})]}),s.value&&y(dn,{summary:{contact_id:i,names:a?[a]:[],identifiers:[]},onOpen:({session:e})=>{c(),r({tab:``,item:``,open:e},{step:!0})
},onClose:c})]})}
var sc=[`message`,`note`,`notice`]
;function cc({model:e,pinned:t},n){let{session:r}=e
,{seqs:i=[],words:a=[]}=D(async()=>n?m(`GET /v1/records/{session}/matches`,{path:{session:r},query:{q:n}}):null,`${r} ${n}`).data.value??{}
,o=new Set(e.events.value.filter(({type:e})=>sc.includes(e)).map(({seq:e})=>e))
,s=i.filter(e=>o.has(e))
,c=S(0)
,l=s[c.value]
;ic([`header h2`,...s.map(e=>`[data-seq="${e}"]`)].join(),a),k(()=>{c.value=0
},[n]),k(()=>{let e=document.querySelector(`.sheet [data-seq="${l}"]`)
;return e?.setAttribute(`aria-current`,`true`),e?.scrollIntoView({block:`center`}),()=>e?.removeAttribute(`aria-current`)},[l,t.value>0]);
let u=e=>c.value=(c.value+e+s.length)%s.length
,[d=1/0]=s
,f=2*e.events.value.filter(e=>e.seq>=d).length
;return{count:s.length,index:c.value,rows:f,move:u}}
function lc({one:e,q:t}){let{count:n,index:r,rows:i,move:a}=cc(e,t)
;return _(()=>(e.pinned.value=i,()=>{e.pinned.value=0
}),[i]),n===0?null:y(`div`,{class:`match-steps`,children:[y(`span`,{role:`status`,children:K(`match.position`,{index:r+1,count:n})}),y(x,{bare:!0,small:!0,class:`previous`,icon:f,iconLabel:K(`match.previous`),disabled:n<2,onClick:()=>a(-1)}),y(x,{bare:!0,small:!0,icon:f,iconLabel:K(`match.next`),disabled:n<2,onClick:()=>a(1)})]})}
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
;return n&&(t.waited=$(n,r||o)),r&&(t.talked=$(r,o)),t}
function dc({one:{session:e,model:t,facts:n}}){let{error:r,run:i}=tt()
;return y(`section`,{class:`record`,children:[y(`h2`,{children:[K(`sheet.title`),an(t.events.value)&&y(`span`,{class:`chip sample`,children:K(`sample`)})]}),n.value.isClosed&&y(el,{all:uc(t.events.value)}),y(`div`,{class:`contact-actions`,children:[y(p,{label:K(`save.title`),icon:se,worded:!0,children:[`json`,`xml`].map(t=>y(x,{bare:!0,onClick:()=>void i(()=>lo(e,t)),children:K(`save.one`,{kind:t.toUpperCase()})},t))}),y(er,{of:{session:e}}),y(rn,{model:t})]}),y(lt,{text:r.value})]})}
function el({all:e}){let t=e=>e.map(e=>h(a(e))).join(`, `)
,[r,i]=[t(e.agents),t(e.coaches)]
,o=[[K(`sum.waited`),e.waited!==null&&C(e.waited)],[K(`sum.talked`),e.talked!==null&&C(e.talked)],[K(`sum.result`),n(e.result)],[K(`sum.by`),i?K(`sum.coached`,{agents:r,coaches:i}):r]].filter(([,e])=>e)
;return o.length===0?null:y(`dl`,{class:`facts figures`,children:o.map(([e,t])=>y(`div`,{children:[y(`dt`,{children:e}),y(`dd`,{dir:`auto`,children:t})]},e))})}
export{ns as Finder,ac as ItemSheet,lc as Matches,dc as RecordDetails};
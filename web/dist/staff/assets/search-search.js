import{$n as e,An as t,Ar as n,Bn as r,Bt as i,C as a,Ct as o,Dn as s,E as c,Fn as l,Fr as u,Gn as d,Hn as f,Ir as p,Jn as m,Jr as ee,Lr as h,Lt as te,P as g,Qr as _,Rr as v,S as y,Tn as b,Tr as x,Ut as ne,Vr as S,Vt as re,Xt as ie,Zr as ae,_r as oe,ar as se,b as ce,cn as le,dt as C,er as ue,fr as w,gt as de,jn as T,ln as et,ni as E,on as tt,ot as nt,pr as rt,qr as D,rn as O,ti as k,tt as it,ur as at,ut as ot,v as st,vr as A,w as ct,wn as j,wr as lt,wt as M,x as N,xr as ut,zn as dt}from"./shared.js";import{a as en,g as tn,h as nn,i as rn,r as an}from"./channels.js";import{d as on,g as sn,h as cn,u as ln,x as un}from"./work.js";import{f as dn,l as er,t as tr}from"./contacts.js";import{n as nr,r as rr,t as ir}from"./labels.js";import{T as ar}from"./talk.js";function or(e,t,n){if(e.startsWith(`longest_`))return t.numerator>=n.numerator?t:n;let r=t.numerator+n.numerator
,i=(t.denominator??0)+(n.denominator??0)
;return t.denominator===void 0&&n.denominator===void 0?{numerator:r}:{numerator:r,denominator:i}}
function sr({numerator:e,denominator:t=1},n){let r=e/t
;if(!n||!Number.isFinite(r)||n===`count`&&r===1)return``;if(n===`milliseconds`)return it(r/1e3);let i=n===`ratio`?`percent`:`decimal`
;return new Intl.NumberFormat(v.value,{style:i,maximumFractionDigits:1}).format(r)}
function cr(e,t){try{return new Intl.DateTimeFormat(v.value,{dateStyle:`medium`,timeStyle:`short`,timeZone:t}).format(new Date(e))}catch{return e}}
var lr=20
;async function ur(e,t,n){let r={limit:t.has(`q`)?lr:50,...n?{cursor:n}:{}}
,i={...Object.fromEntries(t),...r}
,a={...i,exact_total:!1}
;switch(e){case`conversations`:{let{records:e,erased:t,...n}=await m(`GET /v1/records`,{query:a})
;return{...n,results:e.map(e=>({id:e.session,head:e}))}}case`items`:{let{items:e,...t}=await m(`GET /v1/contacts/items`,{query:a})
;return{...t,results:e.map(e=>({id:e.item.item_id,found:e}))}}case`figure`:{let e={metric:``,from:``,to:``,...i}
,{conversations:t,...n}=await m(`GET /v1/statistics/conversations`,{query:e})
;return{...n,results:t.map(({record:e,...t})=>({id:e.session,head:e,share:t}))}}}}
function dr(e,t,n){let r=new Map(e.map(e=>[e.id,e]))
;for(let e
 of t){let t=r.get(e.id)
;t?`head`in t&&t.share&&`head`in e&&e.share&&r.set(e.id,{...t,share:or(n,t.share,e.share)}):r.set(e.id,e)
}return n?[...r.values()].sort((e,t)=>ei(t)-ei(e)):[...r.values()]}
var ei=e=>Date.parse(`head`in e?e.head.started:e.found.at)
,ti=[`agent`,`queue`,`service`,`channel`,`tag`,`missed_deadline`]
,P={conversations:[`q`,`from`,`to`,`contact`,...ti,`state`,`disposition`],items:[`q`,`from`,`to`],figure:[`metric`,`part`,`of`,`from`,`to`,`zone`,`time`,`service_level`,`unit`,`bot`,...ti]}
,ni=[`first`,`next`,`idle`,`none`]
,F=({metric:e,tab:t})=>e?`figure`:t===`items`?`items`:`conversations`
,ri=e=>F(e)===`figure`&&e.zone||``
,I=({tag:e=``})=>[...new Set(e.split(`,`))].filter(Boolean)
;function L(e){let t=t=>t===`tag`?I(e):[e[t]??``].filter(Boolean)
;return P[F(e)].flatMap(e=>t(e).map(t=>[e,t]))}
var ii=[`open`,`offline`,`closed`]
,R=/^\d{4}-\d{2}-\d{2}$/
,ai=e=>R.test(e)
;function oi(e,t=0){if(!R.test(e))return null;let[n=0,r=0,i=0]=e.split(`-`).map(Number)
,a=new Date(n,r-1,i+t)
;return Number.isNaN(a.getTime())?null:a}
function z(e){let t=e=>String(e).padStart(2,`0`)
;return`${String(e.getFullYear()).padStart(4,`0`)}-${t(e.getMonth()+1)}-${t(e.getDate())}`}
function si(e){let t=e=>String(Math.floor(e)).padStart(2,`0`)
,n=-e.getTimezoneOffset()
,r=`${n<0?`-`:`+`}${t(Math.abs(n)/60)}:${t(Math.abs(n)%60)}`
;return`${z(e)}T${t(e.getHours())}:${t(e.getMinutes())}:${t(e.getSeconds())}${r}`}
function B(e,t){let n=oi(t,+(e===`to`))
;return n?si(n):``}
function V(e,t){if(R.test(t))return t;let n=new Date(t)
;return Number.isNaN(n.getTime())?``:z(e===`to`?new Date(n.getTime()-1):n)}
function ci(e){let t=e.trim()
,[,n,r]=t.match(/^([\w.-]+)\s*=\s*(.+)$/s)??[]
;return n&&r?[n,r]:t.includes(`@`)?[`email`,t]:/^[+\d][\d\s()/-]{4,}$/.test(t)?[`phone`,t]:[`name`,t]}
function H(e){let t=new URLSearchParams
,n=F(e)!==`figure`
;for(let r
 of P[F(e)]){let i=e[r]
;if(i){if(r===`contact`){let[e,n]=ci(i)
;t.set(`contact.${e}`,n)
}else n&&R.test(i)&&(r===`from`||r===`to`)?t.set(r,B(r,i)):t.set(r,i)
}}return t}
function U({from:e,to:t}){return!!e&&!!t&&Date.parse(t)<=Date.parse(e)&&!(R.test(t)&&t===e)}
var li=class{constructor(){this.results=D([]),this.state=D(`asks`),this.refusal=D(null),this.total=D(null),this.isMinimum=D(!1),this.completeFrom=D(``),this.unlisted=D(0),this.isSlow=D(!1),this.view=`conversations`,this.asked=``,this.cursor=null,this.turn=0
}
async search(e){let[t,n]=[F(e),H(e).toString()]
;t===this.view&&n===this.asked&&this.turn>0&&this.state.peek()!==`refused`||(t!==this.view&&(this.results.value=[]),this.view=t,this.asked=n,await this.reload())
}
async reload(){this.cursor=null,await this.load()
}
async refresh(){let{turn:e}=this
;if(this.view!==`conversations`||this.asked||this.results.peek().length>50||this.state.peek()===`asks`)return;let t=await ur(this.view,new URLSearchParams,null).catch(()=>null)
;t&&e===this.turn&&(this.results.value=t.results,this.cursor=t.cursor,this.state.value=t.cursor?`more`:`all`)
}
async more(){this.state.peek()===`more`&&await this.load()
}
async load(){this.turn+=1;
let{turn:e,cursor:t,view:n}=this
,r=new URLSearchParams(this.asked)
;this.state.value=`asks`;
try{let i=await rt(()=>ur(n,r,t),t=>{if(e!==this.turn||t.code===`search_unavailable`)throw t;this.isSlow.value=!0
})
;if(e!==this.turn)return;this.results.value=dr(t?this.results.peek():[],i.results,r.get(`metric`)??``),t||(this.total.value=i.total??null),t||(this.isMinimum.value=i.total_is_minimum??!1),this.unlisted.value=(t?this.unlisted.peek():0)+(i.erased??0)+(i.hidden??0),this.completeFrom.value=i.complete_from??``,this.cursor=i.cursor,this.state.value=i.cursor?`more`:`all`,this.refusal.value=null
}catch(t){if(!(t instanceof w)||e!==this.turn)return;t.status===401&&se(t.code),this.refusal.value=t.details,this.results.value=[],this.completeFrom.value=``,this.unlisted.value=0,this.state.value=`refused`
}finally{e===this.turn&&(this.isSlow.value=!1)
}}
}
,W=D(null)
,G=p({"find.label":`Search by customer`,"find.hint":`Exact email, phone or name`,"filter.add":`Filter`,"filter.title":`Filter conversations`,"filter.from":`From`,"filter.to":`To (inclusive)`,"filter.agent":`Agent`,"filter.queue":`Queue`,"filter.service":`Service`,"filter.state":`Status`,"filter.disposition":`Outcome`,"filter.contact":`Customer`,"filter.any":`Any`,"filter.go":`Search`,"filter.away":`Remove filter: {filter}`,"filter.allAway":`Clear filters`,"filter.unknown":`No match for “{name}”. Choose from the list.`,"filter.fromIs":`From {day}`,"filter.toIs":`To {day}`,"state.new":`New`,"state.open":`Open`,"state.offline":`Wrap-up`,"state.closed":`Completed`,"finds.title":`Search results`,"finds.some":`{count} loaded, newest first`,"finds.least":`At least {count} results, newest first`,"finds.all":{one:`{count} conversation`,other:`{count} conversations, newest first`},"finds.asks":`Searching…`,"finds.slow":`The server is not responding. Retrying…`,"finds.more":`Show more`,"finds.none":`No matching conversations.`,"finds.noneHow":`Remove a filter or widen the date range.`,"finds.empty":`No conversations yet.`,"finds.emptyHow":`Conversations appear here as soon as they start.`,"finds.refused":`The search is invalid.`,"finds.refusedHow":`{detail}. Change or remove that filter.`,"finds.backwards":`The end date is before the start date.`,"finds.backwardsHow":`Swap the dates or remove one.`,"finds.customer":`Customer`,"save.title":`Export`,"save.csv":`All results as CSV`,"save.json":`All results as JSON`,"save.one":`Transcript as {kind}`,"save.goes":`{count} rows exported`,"save.stop":`Cancel`,"save.failed":`Export failed. Try again in a moment.`,"sheet.title":`This conversation`,"sheet.again":`Retry`,"sheet.back":`Back to list`,"sum.waited":`Wait time`,"sum.talked":`Duration`,"sum.result":`Outcome`,"sum.by":`Handled by`,"sum.coached":`{agents}, coached by {coaches}`,"contacts.title":`Contacts`,"contacts.open":`Contact`,"text.label":`Search conversations`,"text.hint":`Search all conversations`,"text.noneHow":`Check the spelling, use fewer words, or end a word with * to find its other forms.`,"help.title":`Search tips`,"help.wordsExample":`broken lid`,"help.words":`Both words, anywhere in the conversation`,"help.prefixExample":`refun*`,"help.prefix":`Words that begin with these letters`,"help.phraseExample":`"order number"`,"help.phrase":`This exact phrase, within one message`,"help.more":`Case and accents are ignored. Notes, file names and contact details are searched too. New messages in an open conversation can take five minutes to appear.`,"finds.badText":`Enter at least one letter or digit and at most 64 words. A * must follow at least two characters.`,"finds.incomplete":`The search index is complete from {time}. Older results may be missing.`,"finds.unavailable":`Search is unavailable.`,"finds.unavailableHow":`No server has a search index at the moment. You can still filter by date, customer, agent or queue.`,"match.position":`Match {index} of {count}`,"match.previous":`Previous match`,"match.next":`Next match`,sample:`Sample data`,"filter.channel":`Channel`,"filter.web":`Web chat`,"filter.tag":`Tag`,"filter.missed_deadline":`Missed deadline`,"deadline.first":`First reply`,"deadline.next":`Next reply`,"deadline.idle":`Idle agent`,"deadline.none":`None`,"missed.first":`First reply late`,"missed.next":`Next reply late`,"missed.idle":`Agent idle`,"missed.none":`No missed deadline`,"view.title":`Search in`,"view.conversations":`Conversations`,"view.items":`Other interactions`,"items.label":`Search other interactions`,"items.hint":`Words in calls, emails and tickets`,"items.all":{one:`{count} interaction`,other:`{count} interactions, newest first`},"items.none":`No matching interactions.`,"items.noneHow":`Remove a filter or widen the date range.`,"items.empty":`No other interactions yet.`,"items.emptyHow":`Calls, emails and tickets appear here when another system adds them to a contact.`,"items.sheet":`Interaction`,"items.choose":`Select an interaction to view it.`,"figure.title":`Conversations behind the figure`,"figure.filters":`Filters of the report`,"figure.business":`Business hours`,"figure.leave":`Search all`,"figure.noneHow":`No conversation that you can read counts toward this figure.`,"figure.unlisted":{one:`{count} more conversation counts toward this figure, but it was erased or you cannot open it.`,other:`{count} more conversations count toward this figure, but they were erased or you cannot open them.`}},{de:()=>u(()=>import(`./search-de.js`),[],import.meta.url)})
,ui=1e3
,K=()=>T.value&&!l()?`contact`:`q`
;function di(){let e=ae(null)
,t=K()
,n=y.value[t]??``
,r=t===`contact`?`find`:F(y.value)===`items`?`items`:`text`
;k(()=>{e.current&&e.current.value!==n&&(e.current.value=n)
},[n]);
let i=()=>N({[t]:e.current?.value.trim()??``,item:``},{step:!0})
;return j(`form`,{class:`find`,role:`search`,onSubmit:e=>{e.preventDefault(),i()
},children:[j(et,{}),j(`input`,{ref:e,type:`search`,dir:`auto`,maxLength:ui,"aria-label":G(`${r}.label`),placeholder:G(`${r}.hint`),onInput:({currentTarget:e})=>{!e.value&&n&&i()
}}),t===`q`&&j(ea,{})]})}
function ea(){return j(g,{label:G(`help.title`),icon:ie,form:!0,class:`bare`,children:j(`div`,{class:`search-help`,children:[j(`dl`,{children:[`words`,`prefix`,`phrase`].map(e=>j(`div`,{children:[j(`dt`,{children:j(`code`,{children:G(`help.${e}Example`)})}),j(`dd`,{children:G(`help.${e}`)})]},e))}),j(`p`,{class:`soft`,children:G(`help.more`)})]})})}
var ta=(e,t)=>{let n=V(e,t)
;if(!n)return t;let r=new Date(`${n}T12:00:00`)
,i={day:`numeric`,month:`short`,...r.getFullYear()===new Date().getFullYear()?{}:{year:`numeric`}}
;return new Intl.DateTimeFormat(v.value,i).format(r)}
,na=e=>e===`web`?G(`filter.web`):t(e)
;function ra(e,t,n=``){switch(e){case`from`:case`to`:return G(`filter.${e}Is`,{day:n&&!ai(t)?cr(t,n):ta(e,t)});case`agent`:case`bot`:return b(t);case`queue`:return dt(t);case`service`:return f(t);case`unit`:return A(t);case`channel`:return na(t);case`tag`:return d(t);case`state`:return[`new`,`open`,`offline`,`closed`].includes(t)?G(`state.${t}`):t;case`missed_deadline`:{let e=ni.find(e=>e===t)
;return e?G(`missed.${e}`):t}case`disposition`:return r(t);case`time`:return t===`business`?G(`figure.business`):``;case`metric`:case`part`:case`of`:case`service_level`:return``;case`q`:case`contact`:case`zone`:return t}}
function ia(){let e=L(y.value).filter(([e])=>e!==K())
;return j(E,{children:e.map(([e,t])=>{let n=ra(e,t)
,r=G(`filter.away`,{filter:`${G(`filter.${e}`)} ${h(n)}`})
;return j(`button`,{type:`button`,class:`chip`,"aria-label":r,title:r,onClick:()=>N(function(e,t,n){let r=t===`tag`?I(e).filter(e=>e!==n):[]
;return{[t]:r.join(`,`)}}(y.value,e,t),{step:!0}),children:[j(`span`,{dir:`auto`,children:n}),j(te,{size:`small`})]},`${e} ${t}`)})})}
function aa({text:e}){let{contacts:t}=tr(e)
,n=S(null)
,r=()=>n.value=null
;return j(E,{children:[t.length>0&&j(`ul`,{class:`contact-hits`,"aria-label":G(`contacts.title`),children:t.map(e=>j(`li`,{children:j(`button`,{type:`button`,class:`button bare`,onClick:()=>n.value=e,children:[j(O,{}),j(`b`,{class:`cut`,dir:`auto`,children:nr(e)}),j(`span`,{class:`cut soft`,dir:`auto`,children:ir(e)})]})},e.contact_id))}),n.value&&j(dn,{summary:n.value,onOpen:({session:e})=>{r(),N({open:e},{step:!0})
},onClose:r})]})}
function oa(){let e=y.value
;return j(E,{children:[j(`header`,{class:`figure-heading`,children:[j(`div`,{class:`grow`,children:[j(`p`,{class:`small-text soft`,children:G(`figure.title`)}),j(`h2`,{dir:`auto`,children:e.label??A(e.metric??``)})]}),j(o,{small:!0,onClick:()=>N(un(`all`),{step:!0}),children:G(`figure.leave`)})]}),j(`ul`,{class:`chips`,"aria-label":G(`figure.filters`),children:L(e).map(([t,n])=>{let r=ra(t,n,e.zone)
;return r&&j(`li`,{class:`chip`,dir:`auto`,children:r},`${t} ${n}`)})})]})}
var sa=[`contact`,`queue`,`service`,`state`,`disposition`,`channel`,`missed_deadline`]
,ca=8
;function la(){return j(g,{label:G(`filter.add`),icon:tt,worded:!0,form:!0,class:`add`,children:j(da,{held:y.value},JSON.stringify(y.value))})}
var ua=()=>T.value?.agents.map(e=>({value:e.agent,label:st(e)}))??[]
;function da({held:t}){let n=S(null)
,r=S(``)
,i=F(t)===`items`
,a=e=>{let a=new FormData(e)
,o=e=>String(a.get(e)??``).trim()
,s=o(`agent`)
,l=ua()
,u=n.value===null&&s?{value:t.agent}:c(l,s)
;if(s&&l.length&&!u){r.value=G(`filter.unknown`,{name:h(s)});
return}e.closest(`[popover]`)?.hidePopover();
let d=sa.filter(e=>a.has(e)).map(e=>[e,o(e)])
;N({...Object.fromEntries(d),from:B(`from`,o(`from`)),to:B(`to`,o(`to`)),...i?{}:{agent:u?.value??s},tag:[...I(t),o(`tag`)].filter(Boolean).join(`,`),item:``},{step:!0})
}
;return j(`form`,{"aria-label":G(`filter.title`),onSubmit:e=>{e.preventDefault(),a(e.currentTarget)
},children:[j(`div`,{class:`two`,children:[j(M,{label:G(`filter.from`),name:`from`,type:`date`,defaultValue:V(`from`,t.from??``)}),j(M,{label:G(`filter.to`),name:`to`,type:`date`,defaultValue:V(`to`,t.to??``)})]}),!i&&K()===`q`&&j(M,{label:G(`filter.contact`),hint:G(`find.hint`),name:`contact`,defaultValue:t.contact??``}),!i&&e.value&&j(to,{held:t.agent??``,text:n,trouble:r}),!i&&j(eo,{held:t}),j(o,{type:`submit`,primary:!0,children:G(`filter.go`)})]})}
function eo({held:e}){let t=T.value
,n=[...new Set(t?.services.flatMap(({dispositions:e})=>e))].sort((e,t)=>e.localeCompare(t))
,i=[`web`,...(t?.channels??[]).map(({channel:e})=>e)]
,a=I(e)
,o=a.length<ca?s().filter(e=>!a.includes(e)):[]
,c=G(`filter.any`)
;return j(`div`,{class:`two`,children:[j(q,{name:`queue`,held:e,any:c,all:t?.queues.map(({queue:e})=>[e,dt(e)])}),j(q,{name:`service`,held:e,any:c,all:t?.services.map(({service:e})=>[e,f(e)])}),j(q,{name:`state`,held:e,any:c,all:ii.map(e=>[e,G(`state.${e}`)])}),j(q,{name:`disposition`,held:e,any:c,all:n.length?n.map(e=>[e,r(e)]):void 0}),l()&&j(E,{children:[j(q,{name:`channel`,held:e,any:c,all:i.map(e=>[e,na(e)])}),j(q,{name:`missed_deadline`,held:e,any:c,all:ni.map(e=>[e,G(`deadline.${e}`)])})]}),o.length>0&&j(q,{name:`tag`,held:{},any:c,all:o.map(e=>[e,d(e)])})]})}
function to({held:e,text:t,trouble:n}){let r=ce(()=>t.value?[t.value]:[])
;return j(ct,{name:`agent`,label:G(`filter.agent`),empty:r,choices:ua(),text:t.value??b(e),onText:e=>{t.value=e,n.value=``
},trouble:n.value})}
function q({name:e,held:t,any:n,all:r}){let i=t[e]??``
,a=S(i)
,o=G(`filter.${e}`)
;if(!r)return j(M,{label:o,name:e,defaultValue:i});let s=r.map(([e=``,t=e])=>({value:e,label:t}))
;return i&&!s.some(e=>e.value===i)&&s.push({value:i,label:i}),j(M,{label:o,name:e,choices:s,emptyLabel:n,value:a.value,onChange:({currentTarget:e})=>a.value=e.value},s.length)}
function no({snippets:e}){return j(E,{children:e.map(({parts:e},t)=>j(`span`,{class:`snippet`,dir:`auto`,children:e.map(({text:e,match:t},n)=>t?j(`mark`,{children:e},n):e)},t))})}
var ro=(e,t)=>e.isActive(t)||!!e.board.value?.open.some(e=>e.session===t&&e.agent)
;function io({desk:e,head:t,contribution:n}){let{contact:i,identity:a,started:o,disposition:s,snippets:c}=t
,l=ri(y.value)
,u=i.customer&&ut(`customer.numbered`,{number:i.customer})
,d={alias:i.email||i.phone||a||u||Object.values(i)[0]||``,time:l?cr(o,l):x(o),result:n||r(s??``),snippets:!!c?.length&&j(no,{snippets:c})}
,f=sn(t)
,p=f.status===`wrap_up`&&!ro(e,t.session)
;return j(cn,{desk:e,entry:p?{...f,status:`closed`}:f,found:d})}
function ao({found:{item:e,at:t,contact_name:n,snippets:r}}){let i=y.value.item===e.item_id
;return j(`li`,{children:j(`a`,{class:`line hit ${i?`here`:``}`,"aria-current":i?`true`:void 0,...a({item:e.item_id,open:``}),children:[j(ne,{}),j(`b`,{class:`cut`,dir:`auto`,children:e.title}),j(`span`,{class:`time`,children:x(t)}),r.length>0?j(no,{snippets:r}):j(`span`,{class:`last cut`,dir:`auto`,children:e.text}),j(`span`,{class:`details`,children:[j(`span`,{class:`cut grow`,dir:`auto`,children:n}),rr(e.kind)]})]})})}
var oo=500
,so=1e6
,J=D(null)
;async function Y(e){for(let t=1
;;t+=1){let n={Authorization:`Bearer ${ue.peek()?.token??``}`}
,r=await fetch(new URL(e,at),{headers:n}).catch(()=>null)
;if(r?.ok)return r;if(r&&r.status<500&&r.status!==429)throw new w(r.status,await r.json().catch(()=>null));if(t===8)throw new w(r?.status??0);await oe(250*2**t)
}}
var co=e=>Y(`${e}&bom=true`).catch(t=>t instanceof w&&!t.retryable?Y(e):Promise.reject(t))
;function X(e,t,n){let r=URL.createObjectURL(new Blob(e,{type:t}))
;Object.assign(document.createElement(`a`),{href:r,download:n}).click(),setTimeout(()=>URL.revokeObjectURL(r),6e4)
}
var lo=e=>e.slice(e.indexOf(`
`)+1)
,uo=e=>e.split(`
`).length-1
;async function es(e,t){J.value={rows:0};
let n=H(e)
;n.set(`limit`,String(oo)),n.set(`format`,t),n.set(`exact_total`,`false`);
let r=[]
;try{for(let e=null
,i=!0
;i||e;i=!1){e&&n.set(`cursor`,e);
let a=await(i&&t===`csv`?co:Y)(`v1/records?${n}`)
,o
;if(J.value===null)return!1;if(t===`csv`){let t=await a.text()
;r.push(i?`﻿${t}`:lo(t)),o=uo(t)-1,e=a.headers.get(`x-next-cursor`)
}else{let t=await a.json()
;r.push(...t.records.map(e=>JSON.stringify(e))),o=t.records.length,e=t.cursor
}if(J.value={rows:J.value.rows+o},J.value.rows>=so)break}return t===`csv`?X(r,`text/csv;charset=utf-8`,`conversations.csv`):X([`[
`,r.join(`,
`),`
]
`],`application/json`,`conversations.json`),!0}finally{J.value=null
}}
async function ts(e,t){let n=await Y(`v1/records/${e}/transcript?format=${t}`)
;X([await n.text()],n.headers.get(`Content-Type`)??``,`conversation-${e}.${t}`)
}
function ns(){let e=S(!1)
,t=t=>{e.value=!1,es(y.value,t).catch(()=>e.value=!0)
}
;return J.value?j(`span`,{class:`row`,role:`status`,children:[G(`save.goes`,{count:J.value.rows}),j(o,{bare:!0,small:!0,onClick:()=>J.value=null,children:G(`save.stop`)})]}):j(E,{children:[e.value&&j(`span`,{role:`alert`,children:G(`save.failed`)}),j(g,{label:G(`save.title`),icon:re,worded:!0,children:[j(o,{bare:!0,onClick:()=>t(`csv`),children:G(`save.csv`)}),j(o,{bare:!0,onClick:()=>t(`json`),children:G(`save.json`)})]})]})}
function rs(){return j(`fieldset`,{class:`switch views`,children:[j(`legend`,{class:`unseen`,children:G(`view.title`)}),[`conversations`,`items`].map(e=>j(`label`,{children:[j(`input`,{type:`radio`,name:`view`,checked:F(y.value)===e,onChange:()=>N({tab:e===`items`?e:``,item:``},{step:!0})}),G(`view.${e}`)]},e))]})}
function is(e){let t=ee(()=>new li,[])
;return k(()=>(W.value=t,()=>{W.value=null
}),[]),k(()=>{t.state.peek()!==`asks`&&t.reload()
},[y.value.q?tn.value:0,e.bulk.total.value&&e.lists.revision.value]),k(()=>{U(y.value)||t.search(y.value)
},[y.value]),k(()=>on(()=>e.bulk.selected.peek().length>0||void t.refresh(),ln),[]),_(()=>{e.lists.viewRows.value=t.results.value.flatMap(e=>`head`in e?[sn(e.head)]:[])
},[t.results.value]),t}
function as({desk:e}){let t=is(e)
,n=!U(y.value)
,r=n?t.results.value:[]
,i=F(y.value)
,a=function(e){let t=C(async()=>e?m(`GET /v1/statistics/metrics`,{}):null,e).data.value
;return t?[...t.metrics,...t.breakdowns].find(({name:t})=>t===e)?.unit:void 0}(y.value.metric??``)
;return j(`section`,{class:`finder`,"aria-label":G(`finds.title`),children:[j(i===`figure`?oa:os,{}),j(`div`,{class:`count-line`,children:[j(`span`,{role:`status`,children:n&&cs(t)}),r.length>0&&i===`conversations`&&j(ns,{})]}),j(`div`,{role:`status`,children:[rn.value&&j(`p`,{class:`notice`,children:G(`sample`)}),t.completeFrom.value&&j(`p`,{class:`notice`,children:G(`finds.incomplete`,{time:x(t.completeFrom.value)})}),t.unlisted.value>0&&j(`p`,{class:`notice`,children:G(`figure.unlisted`,{count:t.unlisted.value})})]}),j(`div`,{class:`roll-list`,children:[j(ls,{finds:t}),j(`ul`,{children:r.map(t=>`head`in t?j(io,{desk:e,head:t.head,contribution:t.share&&sr(t.share,a)},t.id):j(ao,{found:t.found},t.id))}),n&&t.state.value===`more`&&j(us,{finds:t})]})]})}
function os(){let{q:t,contact:n}=y.value
,r=F(y.value)===`items`
;return j(E,{children:[j(di,{}),(r||l()&&e.value)&&j(rs,{}),l()&&!r&&j(aa,{text:n??t??``}),j(`div`,{class:`chips`,children:[j(ia,{}),j(la,{})]})]})}
var ss=1e4
;function cs({state:e,results:t,total:n,isMinimum:r,isSlow:i}){let a=t.value.length
;if(e.value===`asks`)return G(i.value?`finds.slow`:`finds.asks`);if(a===0)return``;let o=e.value===`all`?a:n.value
;return o===null?G(`finds.some`,{count:a}):r.value&&e.value!==`all`?G(`finds.least`,{count:Math.max(a,Math.min(o,ss))}):G(F(y.value)===`items`?`items.all`:`finds.all`,{count:o})}
function ls({finds:e}){let t=F(y.value)
,n=L(y.value).length>0
,r=n&&t!==`figure`&&j(o,{onClick:()=>N(Object.fromEntries(P[t].map(e=>[e,``])),{step:!0}),children:G(`filter.allAway`)})
;if(U(y.value))return j(Z,{title:G(`finds.backwards`),how:G(`finds.backwardsHow`),more:r});if(e.state.value===`refused`){let{detail:t=``,title:n=``,code:i,field:a}=e.refusal.value??{}
;if(i===`search_unavailable`){let t=j(o,{onClick:()=>void e.reload(),children:G(`sheet.again`)})
;return j(Z,{title:G(`finds.unavailable`),how:G(`finds.unavailableHow`),more:t})}let s=G(`finds.refusedHow`,{detail:h((t||n).replace(/\.$/,``))})
,c=i===`malformed_query`&&a===`q`?G(`finds.badText`):s
;return j(Z,{title:G(`finds.refused`),how:c,more:r})}if(e.state.value!==`all`||e.results.value.length>0)return null;let i=n?`none`:`empty`
,a=t===`items`?`items`:`finds`
,s=t===`figure`?`figure.noneHow`:y.value.q?`text.noneHow`:`${a}.${i}How`
;return j(Z,{title:G(`${a}.${i}`),how:G(s),more:r})}
function Z({title:e,how:t,more:n}){return j(`div`,{class:`empty`,role:`status`,children:[j(`p`,{children:j(`b`,{children:e})}),j(`p`,{children:t}),n]})}
function us({finds:e}){let t=ae(null)
;return k(()=>{if(!t.current)return;let n=new IntersectionObserver(([t])=>{t?.isIntersecting&&e.more()
})
;return n.observe(t.current),()=>n.disconnect()},[]),j(`div`,{ref:t,class:`more`,children:j(o,{bare:!0,onClick:()=>void e.more(),children:G(`finds.more`)})})}
var ds=`search-match`
,ec=/[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}\p{sc=Thai}\p{sc=Khmer}\p{sc=Lao}\p{sc=Myanmar}]/u
,tc=/[\p{L}\p{M}]/u
,nc=/\p{N}/u
,rc=({parts:e})=>e.filter(({match:e})=>e).map(({text:e})=>e)
;function ic(e=``,t=``){let n=n=>n.test(e)&&n.test(t)
;return!ec.test(e+t)&&(n(tc)||n(nc))}
function ac(e,t){let n=[]
;for(let r=t?e.indexOf(t):-1
;r>=0;r=e.indexOf(t,r+t.length)){let i=r+t.length
;!ic(e[r-1],e[r])&&!ic(e[i-1],e[i])&&n.push([r,i])
}return n}
function oc(e,t){let n=[]
,r=document.createTreeWalker(e,NodeFilter.SHOW_TEXT)
;for(let e=r.nextNode()
;e;e=r.nextNode()){if(e.parentElement?.closest(`.at, .author`))continue;let r=e.nodeValue??``
;for(let[i,a]
of[...new Set(t)].flatMap(e=>ac(r,e))){let t=new Range
;t.setStart(e,i),t.setEnd(e,a),n.push(t)
}}return n}
function Q(e,t){k(()=>{let n=document.querySelector(`main .sheet`)
;if(!n||!(`highlights`in CSS))return;let r=()=>{let r=new Highlight
;for(let i
 of n.querySelectorAll(e))for(let e
 of oc(i,t))r.add(e);
CSS.highlights.set(ds,r)
}
;r();
let i=new MutationObserver(r)
;return i.observe(n,{childList:!0,subtree:!0}),()=>{i.disconnect(),CSS.highlights.delete(ds)
}},[e,t.join(`
`)])
}
function sc(){let e=W.value?.results.value.find(({id:e})=>e===y.value.item)
,t=e&&`found`in e?e.found:void 0
;return j(`section`,{class:`sheet wide`,"aria-label":G(`items.sheet`),children:t?j(cc,{found:t},t.item.item_id):j(`div`,{class:`empty`,role:`status`,children:j(`p`,{children:G(`items.choose`)})})})}
function cc({found:{item:e,at:t,contact_id:r,contact_name:i,snippets:a}}){let s=S(!1)
,c=()=>s.value=!1
;return Q(`.item-text`,a.flatMap(rc)),j(E,{children:[j(`header`,{children:[j(o,{bare:!0,small:!0,class:`back`,iconLabel:G(`sheet.back`),onClick:()=>N({item:``}),children:j(le,{class:`back-arrow`})}),j(`h2`,{class:`cut`,dir:`auto`,children:i||G(`finds.customer`)}),j(`span`,{class:`soft cut grow`,children:[rr(e.kind),lt(t),n(t)].join(`, `)}),j(o,{bare:!0,icon:O,onClick:()=>s.value=!0,children:G(`contacts.open`)})]}),j(`article`,{class:`item-text`,tabIndex:0,children:[j(`h3`,{dir:`auto`,children:e.title}),j(`p`,{dir:`auto`,children:j(ar,{text:[e.text,e.url].filter(Boolean).join(`

`)})})]}),s.value&&j(dn,{summary:{contact_id:r,names:i?[i]:[],identifiers:[]},onOpen:({session:e})=>{c(),N({tab:``,item:``,open:e},{step:!0})
},onClose:c})]})}
var lc=[`message`,`note`,`notice`]
;function uc({model:e,pinned:t},n){let{session:r}=e
,{seqs:i=[],words:a=[]}=C(async()=>n?m(`GET /v1/records/{session}/matches`,{path:{session:r},query:{q:n}}):null,`${r} ${n}`).data.value??{}
,o=new Set(e.events.value.filter(({type:e})=>lc.includes(e)).map(({seq:e})=>e))
,s=i.filter(e=>o.has(e))
,c=S(0)
,l=s[c.value]
;Q([`header h2`,...s.map(e=>`[data-seq="${e}"]`)].join(),a),k(()=>{c.value=0
},[n]),k(()=>{let e=document.querySelector(`.sheet [data-seq="${l}"]`)
;return e?.setAttribute(`aria-current`,`true`),e?.scrollIntoView({block:`center`}),()=>e?.removeAttribute(`aria-current`)},[l,t.value>0]);
let u=e=>c.value=(c.value+e+s.length)%s.length
,[d=1/0]=s
,f=2*e.events.value.filter(e=>e.seq>=d).length
;return{count:s.length,index:c.value,rows:f,move:u}}
function dc({one:e,q:t}){let{count:n,index:r,rows:a,move:s}=uc(e,t)
;return _(()=>(e.pinned.value=a,()=>{e.pinned.value=0
}),[a]),n===0?null:j(`div`,{class:`match-steps`,children:[j(`span`,{role:`status`,children:G(`match.position`,{index:r+1,count:n})}),j(o,{bare:!0,small:!0,class:`previous`,icon:i,iconLabel:G(`match.previous`),disabled:n<2,onClick:()=>s(-1)}),j(o,{bare:!0,small:!0,icon:i,iconLabel:G(`match.next`),disabled:n<2,onClick:()=>s(1)})]})}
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
;return n&&(t.waited=$(n,r||o)),r&&(t.talked=$(r,o)),en(e)?{...t,talked:$(e[0]?.at??o,o)||null,coaches:[]}:{...t,coaches:t.coaches.filter(e=>!t.agents.includes(e))}}
function tl({one:{session:e,model:t,facts:n}}){let{error:r,run:i}=ot()
;return j(`section`,{class:`record`,children:[j(`h2`,{children:[G(`sheet.title`),an(t.events.value)&&j(`span`,{class:`chip sample`,children:G(`sample`)})]}),n.value.isClosed&&j(nl,{all:el(t.events.value)}),j(`div`,{class:`contact-actions`,children:[j(g,{label:G(`save.title`),icon:re,worded:!0,children:[`json`,`xml`].map(t=>j(o,{bare:!0,onClick:()=>void i(()=>ts(e,t)),children:G(`save.one`,{kind:t.toUpperCase()})},t))}),j(er,{of:{session:e}}),j(nn,{model:t})]}),j(de,{text:r.value})]})}
function nl({all:e}){let t=e=>e.map(e=>h(b(e))).join(`, `)
,[n,i]=[t(e.agents),t(e.coaches)]
,a=[[G(`sum.waited`),e.waited!==null&&nt(e.waited)],[G(`sum.talked`),e.talked!==null&&nt(e.talked)],[G(`sum.result`),r(e.result)],[G(`sum.by`),i?G(`sum.coached`,{agents:n,coaches:i}):n]].filter(([,e])=>e)
;return a.length===0?null:j(`dl`,{class:`facts figures`,children:a.map(([e,t])=>j(`div`,{children:[j(`dt`,{children:e}),j(`dd`,{dir:`auto`,children:t})]},e))})}
export{as as Finder,sc as ItemSheet,dc as Matches,tl as RecordDetails};
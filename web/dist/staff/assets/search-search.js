import{$r as e,Br as t,C as n,Cr as r,D as i,Dn as a,Dr as o,En as s,Er as c,Et as l,F as u,Gt as d,Hn as f,Ht as p,Ln as m,Lr as ee,Mn as h,Mr as g,Nn as _,Qt as te,Rr as ne,S as v,T as re,Tt as y,Ur as b,Ut as x,Vn as S,Wn as ie,Xn as C,Xr as ae,Yr as w,an as T,br as E,cn as oe,ct as D,dn as se,ei as O,fr as ce,ft as le,hr as ue,ii as k,kn as de,mr as A,nr as et,nt as tt,pt as nt,qn as rt,ri as j,sr as it,tr as at,un as ot,v as st,vt as ct,w as lt,x as ut,yr as dt,zr as M,zt as en}from"./shared.js";import{a as tn,h as nn,i as rn,m as an,r as on}from"./channels.js";import{d as sn,g as cn,h as ln,u as un,x as dn}from"./work.js";import{f as er,l as tr,t as nr}from"./contacts.js";import{n as rr,r as ir,t as ar}from"./labels.js";import{E as or}from"./talk.js";function sr(e,t,n){if(e.startsWith(`longest_`))return t.numerator>=n.numerator?t:n;let r=t.numerator+n.numerator
,i=(t.denominator??0)+(n.denominator??0)
;return t.denominator===void 0&&n.denominator===void 0?{numerator:r}:{numerator:r,denominator:i}}
function cr({numerator:e,denominator:n=1},r){let i=e/n
;if(!r||!Number.isFinite(i)||r===`count`&&i===1)return``;if(r===`milliseconds`)return tt(i/1e3);let a=r===`ratio`?`percent`:`decimal`
;return new Intl.NumberFormat(t.value,{style:a,maximumFractionDigits:1}).format(i)}
function lr(e,n){try{return new Intl.DateTimeFormat(t.value,{dateStyle:`medium`,timeStyle:`short`,timeZone:n}).format(new Date(e))}catch{return e}}
var ur=20
;async function dr(e,t,n){let r={limit:t.has(`q`)?ur:50,...n?{cursor:n}:{}}
,i={...Object.fromEntries(t),...r}
,a={...i,exact_total:!1}
;switch(e){case`conversations`:{let{records:e,erased:t,...n}=await C(`GET /v1/records`,{query:a})
;return{...n,results:e.map(e=>({id:e.session,head:e}))}}case`items`:{let{items:e,...t}=await C(`GET /v1/contacts/items`,{query:a})
;return{...t,results:e.map(e=>({id:e.item.item_id,found:e}))}}case`figure`:{let e={metric:``,from:``,to:``,...i}
,{conversations:t,...n}=await C(`GET /v1/statistics/conversations`,{query:e})
;return{...n,results:t.map(({record:e,...t})=>({id:e.session,head:e,share:t}))}}}}
function ei(e,t,n){let r=new Map(e.map(e=>[e.id,e]))
;for(let e
 of t){let t=r.get(e.id)
;t?`head`in t&&t.share&&`head`in e&&e.share&&r.set(e.id,{...t,share:sr(n,t.share,e.share)}):r.set(e.id,e)
}return n?[...r.values()].sort((e,t)=>ti(t)-ti(e)):[...r.values()]}
var ti=e=>Date.parse(`head`in e?e.head.started:e.found.at)
,ni=[`agent`,`queue`,`service`,`channel`,`tag`,`missed_deadline`]
,N={conversations:[`q`,`from`,`to`,`contact`,...ni,`state`,`disposition`],items:[`q`,`from`,`to`],figure:[`metric`,`part`,`of`,`from`,`to`,`zone`,`time`,`service_level`,`unit`,`bot`,...ni]}
,P=[`first`,`next`,`idle`,`none`]
,F=({metric:e,tab:t})=>e?`figure`:t===`items`?`items`:`conversations`
,ri=e=>F(e)===`figure`&&e.zone||``
,I=({tag:e=``})=>[...new Set(e.split(`,`))].filter(Boolean)
;function L(e){let t=t=>t===`tag`?I(e):[e[t]??``].filter(Boolean)
;return N[F(e)].flatMap(e=>t(e).map(t=>[e,t]))}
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
 of N[F(e)]){let i=e[r]
;if(i){if(r===`contact`){let[e,n]=ci(i)
;t.set(`contact.${e}`,n)
}else n&&R.test(i)&&(r===`from`||r===`to`)?t.set(r,B(r,i)):t.set(r,i)
}}return t}
function U({from:e,to:t}){return!!e&&!!t&&Date.parse(t)<=Date.parse(e)&&!(R.test(t)&&t===e)}
var li=class{constructor(){this.results=w([]),this.state=w(`asks`),this.refusal=w(null),this.total=w(null),this.isMinimum=w(!1),this.completeFrom=w(``),this.unlisted=w(0),this.isSlow=w(!1),this.view=`conversations`,this.asked=``,this.cursor=null,this.turn=0
}
async search(e){let[t,n]=[F(e),H(e).toString()]
;t===this.view&&n===this.asked&&this.turn>0&&this.state.peek()!==`refused`||(t!==this.view&&(this.results.value=[]),this.view=t,this.asked=n,await this.reload())
}
async reload(){this.cursor=null,await this.load()
}
async refresh(){let{turn:e}=this
;if(this.view!==`conversations`||this.asked||this.results.peek().length>50||this.state.peek()===`asks`)return;let t=await dr(this.view,new URLSearchParams,null).catch(()=>null)
;t&&e===this.turn&&(this.results.value=t.results,this.cursor=t.cursor,this.state.value=t.cursor?`more`:`all`)
}
async more(){this.state.peek()===`more`&&await this.load()
}
async load(){this.turn+=1;
let{turn:e,cursor:t,view:n}=this
,r=new URLSearchParams(this.asked)
;this.state.value=`asks`;
try{let i=await ue(()=>dr(n,r,t),t=>{if(e!==this.turn||t.code===`search_unavailable`)throw t;this.isSlow.value=!0
})
;if(e!==this.turn)return;this.results.value=ei(t?this.results.peek():[],i.results,r.get(`metric`)??``),t||(this.total.value=i.total??null),t||(this.isMinimum.value=i.total_is_minimum??!1),this.unlisted.value=(t?this.unlisted.peek():0)+(i.erased??0)+(i.hidden??0),this.completeFrom.value=i.complete_from??``,this.cursor=i.cursor,this.state.value=i.cursor?`more`:`all`,this.refusal.value=null
}catch(t){if(!(t instanceof A)||e!==this.turn)return;t.status===401&&it(t.code),this.refusal.value=t.details,this.results.value=[],this.completeFrom.value=``,this.unlisted.value=0,this.state.value=`refused`
}finally{e===this.turn&&(this.isSlow.value=!1)
}}
}
,W=w(null)
,G=ne({"find.label":`Search by customer`,"find.hint":`Exact email, phone or name`,"filter.add":`Filter`,"filter.title":`Filter conversations`,"filter.from":`From`,"filter.to":`To (inclusive)`,"filter.agent":`Agent`,"filter.queue":`Queue`,"filter.service":`Service`,"filter.state":`Status`,"filter.disposition":`Outcome`,"filter.contact":`Customer`,"filter.any":`Any`,"filter.go":`Search`,"filter.away":`Remove filter: {filter}`,"filter.allAway":`Clear filters`,"filter.unknown":`No match for “{name}”. Choose from the list.`,"filter.fromIs":`From {day}`,"filter.toIs":`To {day}`,"state.new":`New`,"state.open":`Open`,"state.offline":`Wrap-up`,"state.closed":`Completed`,"finds.title":`Search results`,"finds.some":`{count} loaded, newest first`,"finds.least":`At least {count} results, newest first`,"finds.all":{one:`{count} conversation`,other:`{count} conversations, newest first`},"finds.asks":`Searching…`,"finds.slow":`The server is not responding. Retrying…`,"finds.more":`Show more`,"finds.none":`No matching conversations.`,"finds.noneHow":`Remove a filter or widen the date range.`,"finds.empty":`No conversations yet.`,"finds.emptyHow":`Conversations appear here as soon as they start.`,"finds.refused":`The search is invalid.`,"finds.refusedHow":`{detail}. Change or remove that filter.`,"finds.backwards":`The end date is before the start date.`,"finds.backwardsHow":`Swap the dates or remove one.`,"finds.customer":`Customer`,"save.title":`Export`,"save.csv":`All results as CSV`,"save.json":`All results as JSON`,"save.one":`Transcript as {kind}`,"save.goes":`{count} rows exported`,"save.stop":`Cancel`,"save.failed":`Export failed. Try again in a moment.`,"sheet.title":`This conversation`,"sheet.again":`Retry`,"sheet.back":`Back to list`,"sum.waited":`Wait time`,"sum.talked":`Duration`,"sum.result":`Outcome`,"sum.by":`Handled by`,"sum.coached":`{agents}, coached by {coaches}`,"contacts.title":`Contacts`,"contacts.open":`Contact`,"text.label":`Search conversations`,"text.hint":`Search all conversations`,"text.noneHow":`Check the spelling, use fewer words, or end a word with * to find its other forms.`,"help.title":`Search tips`,"help.wordsExample":`broken lid`,"help.words":`Both words, anywhere in the conversation`,"help.prefixExample":`refun*`,"help.prefix":`Words that begin with these letters`,"help.phraseExample":`"order number"`,"help.phrase":`This exact phrase, within one message`,"help.more":`Case and accents are ignored. Notes, file names and contact details are searched too. New messages in an open conversation can take five minutes to appear.`,"finds.badText":`Enter at least one letter or digit and at most 64 words. A * must follow at least two characters.`,"finds.incomplete":`The search index is complete from {time}. Older results may be missing.`,"finds.unavailable":`Search is unavailable.`,"finds.unavailableHow":`No server has a search index at the moment. You can still filter by date, customer, agent or queue.`,"match.position":`Match {index} of {count}`,"match.previous":`Previous match`,"match.next":`Next match`,sample:`Sample data`,"filter.channel":`Channel`,"filter.web":`Web chat`,"filter.tag":`Tag`,"filter.missed_deadline":`Missed deadline`,"deadline.first":`First reply`,"deadline.next":`Next reply`,"deadline.idle":`Idle agent`,"deadline.none":`None`,"missed.first":`First reply late`,"missed.next":`Next reply late`,"missed.idle":`Agent idle`,"missed.none":`No missed deadline`,"view.title":`Search in`,"view.conversations":`Conversations`,"view.items":`Other interactions`,"items.label":`Search other interactions`,"items.hint":`Words in calls, emails and tickets`,"items.all":{one:`{count} interaction`,other:`{count} interactions, newest first`},"items.none":`No matching interactions.`,"items.noneHow":`Remove a filter or widen the date range.`,"items.empty":`No other interactions yet.`,"items.emptyHow":`Calls, emails and tickets appear here when another system adds them to a contact.`,"items.sheet":`Interaction`,"items.choose":`Select an interaction to view it.`,"figure.title":`Conversations behind the figure`,"figure.filters":`Filters of the report`,"figure.business":`Business hours`,"figure.leave":`Search all`,"figure.noneHow":`No conversation that you can read counts toward this figure.`,"figure.unlisted":{one:`{count} more conversation counts toward this figure, but it was erased or you cannot open it.`,other:`{count} more conversations count toward this figure, but they were erased or you cannot open them.`}},{de:()=>ee(()=>import(`./search-de.js`),[],import.meta.url)})
,ui=1e3
,K=()=>_.value&&!m()?`contact`:`q`
;function di(){let t=e(null)
,r=K()
,i=n.value[r]??``
,a=r===`contact`?`find`:F(n.value)===`items`?`items`:`text`
;j(()=>{t.current&&t.current.value!==i&&(t.current.value=i)
},[i]);
let o=()=>v({[r]:t.current?.value.trim()??``,item:``},{step:!0})
;return s(`form`,{class:`find`,role:`search`,onSubmit:e=>{e.preventDefault(),o()
},children:[s(se,{}),s(`input`,{ref:t,type:`search`,dir:`auto`,maxLength:ui,"aria-label":G(`${a}.label`),placeholder:G(`${a}.hint`),onInput:({currentTarget:e})=>{!e.value&&i&&o()
}}),r===`q`&&s(ea,{})]})}
function ea(){return s(u,{label:G(`help.title`),icon:te,form:!0,class:`bare`,children:s(`div`,{class:`search-help`,children:[s(`dl`,{children:[`words`,`prefix`,`phrase`].map(e=>s(`div`,{children:[s(`dt`,{children:s(`code`,{children:G(`help.${e}Example`)})}),s(`dd`,{children:G(`help.${e}`)})]},e))}),s(`p`,{class:`soft`,children:G(`help.more`)})]})})}
var ta=(e,n)=>{let r=V(e,n)
;if(!r)return n;let i=new Date(`${r}T12:00:00`)
,a={day:`numeric`,month:`short`,...i.getFullYear()===new Date().getFullYear()?{}:{year:`numeric`}}
;return new Intl.DateTimeFormat(t.value,a).format(i)}
,na=e=>e===`web`?G(`filter.web`):h(e)
;function ra(e,t,n=``){switch(e){case`from`:case`to`:return G(`filter.${e}Is`,{day:n&&!ai(t)?lr(t,n):ta(e,t)});case`agent`:case`bot`:return a(t);case`queue`:return S(t);case`service`:return ie(t);case`unit`:return E(t);case`channel`:return na(t);case`tag`:return rt(t);case`state`:return[`new`,`open`,`offline`,`closed`].includes(t)?G(`state.${t}`):t;case`missed_deadline`:{let e=P.find(e=>e===t)
;return e?G(`missed.${e}`):t}case`disposition`:return f(t);case`time`:return t===`business`?G(`figure.business`):``;case`metric`:case`part`:case`of`:case`service_level`:return``;case`q`:case`contact`:case`zone`:return t}}
function ia(){let e=L(n.value).filter(([e])=>e!==K())
;return s(k,{children:e.map(([e,t])=>{let r=ra(e,t)
,i=G(`filter.away`,{filter:`${G(`filter.${e}`)} ${M(r)}`})
;return s(`button`,{type:`button`,class:`chip`,"aria-label":i,title:i,onClick:()=>v(function(e,t,n){let r=t===`tag`?I(e).filter(e=>e!==n):[]
;return{[t]:r.join(`,`)}}(n.value,e,t),{step:!0}),children:[s(`span`,{dir:`auto`,children:r}),s(en,{size:`small`})]},`${e} ${t}`)})})}
function aa({text:e}){let{contacts:t}=nr(e)
,n=b(null)
,r=()=>n.value=null
;return s(k,{children:[t.length>0&&s(`ul`,{class:`contact-hits`,"aria-label":G(`contacts.title`),children:t.map(e=>s(`li`,{children:s(`button`,{type:`button`,class:`button bare`,onClick:()=>n.value=e,children:[s(T,{}),s(`b`,{class:`cut`,dir:`auto`,children:rr(e)}),s(`span`,{class:`cut soft`,dir:`auto`,children:ar(e)})]})},e.contact_id))}),n.value&&s(er,{summary:n.value,onOpen:({session:e})=>{r(),v({open:e},{step:!0})
},onClose:r})]})}
function oa(){let e=n.value
;return s(k,{children:[s(`header`,{class:`figure-heading`,children:[s(`div`,{class:`grow`,children:[s(`p`,{class:`small-text soft`,children:G(`figure.title`)}),s(`h2`,{dir:`auto`,children:e.label??E(e.metric??``)})]}),s(y,{small:!0,onClick:()=>v(dn(`all`),{step:!0}),children:G(`figure.leave`)})]}),s(`ul`,{class:`chips`,"aria-label":G(`figure.filters`),children:L(e).map(([t,n])=>{let r=ra(t,n,e.zone)
;return r&&s(`li`,{class:`chip`,dir:`auto`,children:r},`${t} ${n}`)})})]})}
var sa=[`contact`,`queue`,`service`,`state`,`disposition`,`channel`,`missed_deadline`]
,ca=8
;function la(){return s(u,{label:G(`filter.add`),icon:oe,worded:!0,form:!0,class:`add`,children:s(da,{held:n.value},JSON.stringify(n.value))})}
var ua=()=>_.value?.agents.map(e=>({value:e.agent,label:st(e)}))??[]
;function da({held:e}){let t=b(null)
,n=b(``)
,r=F(e)===`items`
,a=a=>{let o=new FormData(a)
,s=e=>String(o.get(e)??``).trim()
,c=s(`agent`)
,l=ua()
,u=t.value===null&&c?{value:e.agent}:i(l,c)
;if(c&&l.length&&!u){n.value=G(`filter.unknown`,{name:M(c)});
return}a.closest(`[popover]`)?.hidePopover();
let d=sa.filter(e=>o.has(e)).map(e=>[e,s(e)])
;v({...Object.fromEntries(d),from:B(`from`,s(`from`)),to:B(`to`,s(`to`)),...r?{}:{agent:u?.value??c},tag:[...I(e),s(`tag`)].filter(Boolean).join(`,`),item:``},{step:!0})
}
;return s(`form`,{"aria-label":G(`filter.title`),onSubmit:e=>{e.preventDefault(),a(e.currentTarget)
},children:[s(`div`,{class:`two`,children:[s(l,{label:G(`filter.from`),name:`from`,type:`date`,defaultValue:V(`from`,e.from??``)}),s(l,{label:G(`filter.to`),name:`to`,type:`date`,defaultValue:V(`to`,e.to??``)})]}),!r&&K()===`q`&&s(l,{label:G(`filter.contact`),hint:G(`find.hint`),name:`contact`,defaultValue:e.contact??``}),!r&&at.value&&s(to,{held:e.agent??``,text:t,trouble:n}),!r&&s(eo,{held:e}),s(y,{type:`submit`,primary:!0,children:G(`filter.go`)})]})}
function eo({held:e}){let t=_.value
,n=[...new Set(t?.services.flatMap(({dispositions:e})=>e))].sort((e,t)=>e.localeCompare(t))
,r=[`web`,...(t?.channels??[]).map(({channel:e})=>e)]
,i=I(e)
,a=i.length<ca?de().filter(e=>!i.includes(e)):[]
,o=G(`filter.any`)
;return s(`div`,{class:`two`,children:[s(q,{name:`queue`,held:e,any:o,all:t?.queues.map(({queue:e})=>[e,S(e)])}),s(q,{name:`service`,held:e,any:o,all:t?.services.map(({service:e})=>[e,ie(e)])}),s(q,{name:`state`,held:e,any:o,all:ii.map(e=>[e,G(`state.${e}`)])}),s(q,{name:`disposition`,held:e,any:o,all:n.length?n.map(e=>[e,f(e)]):void 0}),m()&&s(k,{children:[s(q,{name:`channel`,held:e,any:o,all:r.map(e=>[e,na(e)])}),s(q,{name:`missed_deadline`,held:e,any:o,all:P.map(e=>[e,G(`deadline.${e}`)])})]}),a.length>0&&s(q,{name:`tag`,held:{},any:o,all:a.map(e=>[e,rt(e)])})]})}
function to({held:e,text:t,trouble:n}){let r=ut(()=>t.value?[t.value]:[])
;return s(re,{name:`agent`,label:G(`filter.agent`),empty:r,choices:ua(),text:t.value??a(e),onText:e=>{t.value=e,n.value=``
},trouble:n.value})}
function q({name:e,held:t,any:n,all:r}){let i=t[e]??``
,a=b(i)
,o=G(`filter.${e}`)
;if(!r)return s(l,{label:o,name:e,defaultValue:i});let c=r.map(([e=``,t=e])=>({value:e,label:t}))
;return i&&!c.some(e=>e.value===i)&&c.push({value:i,label:i}),s(l,{label:o,name:e,choices:c,emptyLabel:n,value:a.value,onChange:({currentTarget:e})=>a.value=e.value},c.length)}
function no({snippets:e}){return s(k,{children:e.map(({parts:e},t)=>s(`span`,{class:`snippet`,dir:`auto`,children:e.map(({text:e,match:t},n)=>t?s(`mark`,{children:e},n):e)},t))})}
var ro=(e,t)=>e.isActive(t)||!!e.board.value?.open.some(e=>e.session===t&&e.agent)
;function io({desk:e,head:t,contribution:i}){let{contact:a,identity:c,started:l,disposition:u,snippets:d}=t
,p=ri(n.value)
,m=a.customer&&r(`customer.numbered`,{number:a.customer})
,ee={alias:a.email||a.phone||c||m||Object.values(a)[0]||``,time:p?lr(l,p):o(l),result:i||f(u??``),snippets:!!d?.length&&s(no,{snippets:d})}
,h=cn(t)
,g=h.status===`wrap_up`&&!ro(e,t.session)
;return s(ln,{desk:e,entry:g?{...h,status:`closed`}:h,found:ee})}
function ao({found:{item:e,at:t,contact_name:r,snippets:i}}){let a=n.value.item===e.item_id
;return s(`li`,{children:s(`a`,{class:`line hit ${a?`here`:``}`,"aria-current":a?`true`:void 0,...lt({item:e.item_id,open:``}),children:[s(d,{}),s(`b`,{class:`cut`,dir:`auto`,children:e.title}),s(`span`,{class:`time`,children:o(t)}),i.length>0?s(no,{snippets:i}):s(`span`,{class:`last cut`,dir:`auto`,children:e.text}),s(`span`,{class:`details`,children:[s(`span`,{class:`cut grow`,dir:`auto`,children:r}),ir(e.kind)]})]})})}
var oo=500
,so=1e6
,J=w(null)
;async function Y(e){for(let t=1
;;t+=1){let n={Authorization:`Bearer ${et.peek()?.token??``}`}
,r=await fetch(new URL(e,ce),{headers:n}).catch(()=>null)
;if(r?.ok)return r;if(r&&r.status<500&&r.status!==429)throw new A(r.status,await r.json().catch(()=>null));if(t===8)throw new A(r?.status??0);await dt(250*2**t)
}}
var co=e=>Y(`${e}&bom=true`).catch(t=>t instanceof A&&!t.retryable?Y(e):Promise.reject(t))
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
function ns(){let e=b(!1)
,t=t=>{e.value=!1,es(n.value,t).catch(()=>e.value=!0)
}
;return J.value?s(`span`,{class:`row`,role:`status`,children:[G(`save.goes`,{count:J.value.rows}),s(y,{bare:!0,small:!0,onClick:()=>J.value=null,children:G(`save.stop`)})]}):s(k,{children:[e.value&&s(`span`,{role:`alert`,children:G(`save.failed`)}),s(u,{label:G(`save.title`),icon:x,worded:!0,children:[s(y,{bare:!0,onClick:()=>t(`csv`),children:G(`save.csv`)}),s(y,{bare:!0,onClick:()=>t(`json`),children:G(`save.json`)})]})]})}
function rs(){return s(`fieldset`,{class:`switch views`,children:[s(`legend`,{class:`unseen`,children:G(`view.title`)}),[`conversations`,`items`].map(e=>s(`label`,{children:[s(`input`,{type:`radio`,name:`view`,checked:F(n.value)===e,onChange:()=>v({tab:e===`items`?e:``,item:``},{step:!0})}),G(`view.${e}`)]},e))]})}
function is(e){let t=ae(()=>new li,[])
;return j(()=>(W.value=t,()=>{W.value=null
}),[]),j(()=>{t.state.peek()!==`asks`&&t.reload()
},[n.value.q?nn.value:0,e.bulk.total.value&&e.lists.revision.value]),j(()=>{U(n.value)||t.search(n.value)
},[n.value]),j(()=>sn(()=>e.bulk.selected.peek().length>0||void t.refresh(),un),[]),O(()=>{e.lists.viewRows.value=t.results.value.flatMap(e=>`head`in e?[cn(e.head)]:[])
},[t.results.value]),t}
function as({desk:e}){let t=is(e)
,r=!U(n.value)
,i=r?t.results.value:[]
,a=F(n.value)
,c=function(e){let t=nt(async()=>e?C(`GET /v1/statistics/metrics`,{}):null,e).data.value
;return t?[...t.metrics,...t.breakdowns].find(({name:t})=>t===e)?.unit:void 0}(n.value.metric??``)
;return s(`section`,{class:`finder`,"aria-label":G(`finds.title`),children:[s(a===`figure`?oa:os,{}),s(`div`,{class:`count-line`,children:[s(`span`,{role:`status`,children:r&&cs(t)}),i.length>0&&a===`conversations`&&s(ns,{})]}),s(`div`,{role:`status`,children:[rn.value&&s(`p`,{class:`notice`,children:G(`sample`)}),t.completeFrom.value&&s(`p`,{class:`notice`,children:G(`finds.incomplete`,{time:o(t.completeFrom.value)})}),t.unlisted.value>0&&s(`p`,{class:`notice`,children:G(`figure.unlisted`,{count:t.unlisted.value})})]}),s(`div`,{class:`roll-list`,children:[s(ls,{finds:t}),s(`ul`,{children:i.map(t=>`head`in t?s(io,{desk:e,head:t.head,contribution:t.share&&cr(t.share,c)},t.id):s(ao,{found:t.found},t.id))}),r&&t.state.value===`more`&&s(us,{finds:t})]})]})}
function os(){let{q:e,contact:t}=n.value
,r=F(n.value)===`items`
;return s(k,{children:[s(di,{}),(r||m()&&at.value)&&s(rs,{}),m()&&!r&&s(aa,{text:t??e??``}),s(`div`,{class:`chips`,children:[s(ia,{}),s(la,{})]})]})}
var ss=1e4
;function cs({state:e,results:t,total:r,isMinimum:i,isSlow:a}){let o=t.value.length
;if(e.value===`asks`)return G(a.value?`finds.slow`:`finds.asks`);if(o===0)return``;let s=e.value===`all`?o:r.value
;return s===null?G(`finds.some`,{count:o}):i.value&&e.value!==`all`?G(`finds.least`,{count:Math.max(o,Math.min(s,ss))}):G(F(n.value)===`items`?`items.all`:`finds.all`,{count:s})}
function ls({finds:e}){let t=F(n.value)
,r=L(n.value).length>0
,i=r&&t!==`figure`&&s(y,{onClick:()=>v(Object.fromEntries(N[t].map(e=>[e,``])),{step:!0}),children:G(`filter.allAway`)})
;if(U(n.value))return s(Z,{title:G(`finds.backwards`),how:G(`finds.backwardsHow`),more:i});if(e.state.value===`refused`){let{detail:t=``,title:n=``,code:r,field:a}=e.refusal.value??{}
;if(r===`search_unavailable`){let t=s(y,{onClick:()=>void e.reload(),children:G(`sheet.again`)})
;return s(Z,{title:G(`finds.unavailable`),how:G(`finds.unavailableHow`),more:t})}let o=G(`finds.refusedHow`,{detail:M((t||n).replace(/\.$/,``))})
,c=r===`malformed_query`&&a===`q`?G(`finds.badText`):o
;return s(Z,{title:G(`finds.refused`),how:c,more:i})}if(e.state.value!==`all`||e.results.value.length>0)return null;let a=r?`none`:`empty`
,o=t===`items`?`items`:`finds`
,c=t===`figure`?`figure.noneHow`:n.value.q?`text.noneHow`:`${o}.${a}How`
;return s(Z,{title:G(`${o}.${a}`),how:G(c),more:i})}
function Z({title:e,how:t,more:n}){return s(`div`,{class:`empty`,role:`status`,children:[s(`p`,{children:s(`b`,{children:e})}),s(`p`,{children:t}),n]})}
function us({finds:t}){let n=e(null)
;return j(()=>{if(!n.current)return;let e=new IntersectionObserver(([e])=>{e?.isIntersecting&&t.more()
})
;return e.observe(n.current),()=>e.disconnect()},[]),s(`div`,{ref:n,class:`more`,children:s(y,{bare:!0,onClick:()=>void t.more(),children:G(`finds.more`)})})}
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
function Q(e,t){j(()=>{let n=document.querySelector(`main .sheet`)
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
function sc(){let e=W.value?.results.value.find(({id:e})=>e===n.value.item)
,t=e&&`found`in e?e.found:void 0
;return s(`section`,{class:`sheet wide`,"aria-label":G(`items.sheet`),children:t?s(cc,{found:t},t.item.item_id):s(`div`,{class:`empty`,role:`status`,children:s(`p`,{children:G(`items.choose`)})})})}
function cc({found:{item:e,at:t,contact_id:n,contact_name:r,snippets:i}}){let a=b(!1)
,o=()=>a.value=!1
;return Q(`.item-text`,i.flatMap(rc)),s(k,{children:[s(`header`,{children:[s(y,{bare:!0,small:!0,class:`back`,iconLabel:G(`sheet.back`),onClick:()=>v({item:``}),children:s(ot,{class:`back-arrow`})}),s(`h2`,{class:`cut`,dir:`auto`,children:r||G(`finds.customer`)}),s(`span`,{class:`soft cut grow`,children:[ir(e.kind),c(t),g(t)].join(`, `)}),s(y,{bare:!0,icon:T,onClick:()=>a.value=!0,children:G(`contacts.open`)})]}),s(`article`,{class:`item-text`,tabIndex:0,children:[s(`h3`,{dir:`auto`,children:e.title}),s(`p`,{dir:`auto`,children:s(or,{text:[e.text,e.url].filter(Boolean).join(`

`)})})]}),a.value&&s(er,{summary:{contact_id:n,names:r?[r]:[],identifiers:[]},onOpen:({session:e})=>{o(),v({tab:``,item:``,open:e},{step:!0})
},onClose:o})]})}
var lc=[`message`,`note`,`notice`]
;function uc({model:e,pinned:t},n){let{session:r}=e
,{seqs:i=[],words:a=[]}=nt(async()=>n?C(`GET /v1/records/{session}/matches`,{path:{session:r},query:{q:n}}):null,`${r} ${n}`).data.value??{}
,o=new Set(e.events.value.filter(({type:e})=>lc.includes(e)).map(({seq:e})=>e))
,s=i.filter(e=>o.has(e))
,c=b(0)
,l=s[c.value]
;Q([`header h2`,...s.map(e=>`[data-seq="${e}"]`)].join(),a),j(()=>{c.value=0
},[n]),j(()=>{let e=document.querySelector(`.sheet [data-seq="${l}"]`)
;return e?.setAttribute(`aria-current`,`true`),e?.scrollIntoView({block:`center`}),()=>e?.removeAttribute(`aria-current`)},[l,t.value>0]);
let u=e=>c.value=(c.value+e+s.length)%s.length
,[d=1/0]=s
,f=2*e.events.value.filter(e=>e.seq>=d).length
;return{count:s.length,index:c.value,rows:f,move:u}}
function dc({one:e,q:t}){let{count:n,index:r,rows:i,move:a}=uc(e,t)
;return O(()=>(e.pinned.value=i,()=>{e.pinned.value=0
}),[i]),n===0?null:s(`div`,{class:`match-steps`,children:[s(`span`,{role:`status`,children:G(`match.position`,{index:r+1,count:n})}),s(y,{bare:!0,small:!0,class:`previous`,icon:p,iconLabel:G(`match.previous`),disabled:n<2,onClick:()=>a(-1)}),s(y,{bare:!0,small:!0,icon:p,iconLabel:G(`match.next`),disabled:n<2,onClick:()=>a(1)})]})}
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
;return n&&(t.waited=$(n,r||o)),r&&(t.talked=$(r,o)),tn(e)?{...t,talked:$(e[0]?.at??o,o)||null,coaches:[]}:{...t,coaches:t.coaches.filter(e=>!t.agents.includes(e))}}
function tl({one:{session:e,model:t,facts:n}}){let{error:r,run:i}=le()
;return s(`section`,{class:`record`,children:[s(`h2`,{children:[G(`sheet.title`),on(t.events.value)&&s(`span`,{class:`chip sample`,children:G(`sample`)})]}),n.value.isClosed&&s(nl,{all:el(t.events.value)}),s(`div`,{class:`contact-actions`,children:[s(u,{label:G(`save.title`),icon:x,worded:!0,children:[`json`,`xml`].map(t=>s(y,{bare:!0,onClick:()=>void i(()=>ts(e,t)),children:G(`save.one`,{kind:t.toUpperCase()})},t))}),s(tr,{of:{session:e}}),s(an,{model:t})]}),s(ct,{text:r.value})]})}
function nl({all:e}){let t=e=>e.map(e=>M(a(e))).join(`, `)
,[n,r]=[t(e.agents),t(e.coaches)]
,i=[[G(`sum.waited`),e.waited!==null&&D(e.waited)],[G(`sum.talked`),e.talked!==null&&D(e.talked)],[G(`sum.result`),f(e.result)],[G(`sum.by`),r?G(`sum.coached`,{agents:n,coaches:r}):n]].filter(([,e])=>e)
;return i.length===0?null:s(`dl`,{class:`facts figures`,children:i.map(([e,t])=>s(`div`,{children:[s(`dt`,{children:e}),s(`dd`,{dir:`auto`,children:t})]},e))})}
export{as as Finder,sc as ItemSheet,dc as Matches,tl as RecordDetails};
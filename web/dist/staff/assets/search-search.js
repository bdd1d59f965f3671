import{$n as e,Bn as t,Cn as n,Ct as r,Dt as i,En as a,Et as o,Fn as s,Gn as c,Gt as l,Ht as u,Ir as d,It as ee,Jn as f,Jt as te,K as p,Lr as m,Mr as ne,Nr as re,O as h,Or as g,Pn as ie,Qn as ae,Sr as _,V as oe,X as se,Z as v,_n as y,_r as ce,ar as le,b,bn as ue,dn as de,dr as et,gr as tt,hn as x,kn as S,kr as nt,kt as rt,ln as C,lt as w,mn as it,nt as at,or as T,qn as E,qt as ot,un as D,ut as O,vr as k,x as st,xn as A,y as j,yr as M}from"./shared.js";import{i as ct,m as lt,p as ut,r as dt}from"./channels.js";import{c as en,l as tn,m as nn,p as rn,y as an}from"./work.js";import{f as N,l as on,t as sn}from"./contacts.js";import{n as cn,r as P,t as ln}from"./labels.js";import{D as un,i as dn,n as er}from"./talk.js";function tr(e,t,n){if(e.startsWith(`longest_`))return t.numerator>=n.numerator?t:n;let r=t.numerator+n.numerator
,i=(t.denominator??0)+(n.denominator??0)
;return t.denominator===void 0&&n.denominator===void 0?{numerator:r}:{numerator:r,denominator:i}}
function nr({numerator:e,denominator:t=1},n){let r=e/t
;if(!n||!Number.isFinite(r)||n===`count`&&r===1)return``;if(n===`milliseconds`)return oe(r/1e3);let i=n===`ratio`?`percent`:`decimal`
;return new Intl.NumberFormat(M.value,{style:i,maximumFractionDigits:1}).format(r)}
function F(e,t){try{return new Intl.DateTimeFormat(M.value,{dateStyle:`medium`,timeStyle:`short`,timeZone:t}).format(new Date(e))}catch{return e}}
var rr=20
;async function ir(e,t,n){let r={limit:t.has(`q`)?rr:50,...n?{cursor:n}:{}}
,i={...Object.fromEntries(t),...r}
;switch(e){case`conversations`:{let{records:e,erased:t,...n}=await S(`GET /v1/records`,{query:i})
;return{...n,results:e.map(e=>({id:e.session,head:e}))}}case`items`:{let{items:e,...t}=await S(`GET /v1/contacts/items`,{query:i})
;return{...t,results:e.map(e=>({id:e.item.item_id,found:e}))}}case`figure`:{let e={metric:``,from:``,to:``,...i}
,{conversations:t,...n}=await S(`GET /v1/statistics/conversations`,{query:e})
;return{...n,results:t.map(({record:e,...t})=>({id:e.session,head:e,share:t}))}}}}
function ar(e,t,n){let r=new Map(e.map(e=>[e.id,e]))
;for(let e
 of t){let t=r.get(e.id)
;t?`head`in t&&t.share&&`head`in e&&e.share&&r.set(e.id,{...t,share:tr(n,t.share,e.share)}):r.set(e.id,e)
}return n?[...r.values()].sort((e,t)=>or(t)-or(e)):[...r.values()]}
var or=e=>Date.parse(`head`in e?e.head.started:e.found.at)
,sr=[`agent`,`queue`,`service`,`channel`,`tag`,`missed_deadline`]
,I={conversations:[`q`,`from`,`to`,`contact`,...sr,`state`,`disposition`],items:[`q`,`from`,`to`],figure:[`metric`,`part`,`of`,`from`,`to`,`zone`,`time`,`service_level`,`unit`,`bot`,...sr]}
,cr=[`first`,`next`,`idle`,`none`]
,L=({metric:e,tab:t})=>e?`figure`:t===`items`?`items`:`conversations`
,lr=e=>L(e)===`figure`&&e.zone||``
,R=({tag:e=``})=>[...new Set(e.split(`,`))].filter(Boolean)
;function z(e){let t=t=>t===`tag`?R(e):[e[t]??``].filter(Boolean)
;return I[L(e)].flatMap(e=>t(e).map(t=>[e,t]))}
var ur=[`open`,`offline`,`closed`]
,B=/^\d{4}-\d{2}-\d{2}$/
,dr=e=>B.test(e)
;function ei(e,t=0){if(!B.test(e))return null;let[n=0,r=0,i=0]=e.split(`-`).map(Number)
,a=new Date(n,r-1,i+t)
;return Number.isNaN(a.getTime())?null:a}
function V(e){let t=e=>String(e).padStart(2,`0`)
;return`${String(e.getFullYear()).padStart(4,`0`)}-${t(e.getMonth()+1)}-${t(e.getDate())}`}
function ti(e){let t=e=>String(Math.floor(e)).padStart(2,`0`)
,n=-e.getTimezoneOffset()
,r=`${n<0?`-`:`+`}${t(Math.abs(n)/60)}:${t(Math.abs(n)%60)}`
;return`${V(e)}T${t(e.getHours())}:${t(e.getMinutes())}:${t(e.getSeconds())}${r}`}
function H(e,t){let n=ei(t,+(e===`to`))
;return n?ti(n):``}
function U(e,t){if(B.test(t))return t;let n=new Date(t)
;return Number.isNaN(n.getTime())?``:V(e===`to`?new Date(n.getTime()-1):n)}
function ni(e){let t=e.trim()
,[,n,r]=t.match(/^([\w.-]+)\s*=\s*(.+)$/s)??[]
;return n&&r?[n,r]:t.includes(`@`)?[`email`,t]:/^[+\d][\d\s()/-]{4,}$/.test(t)?[`phone`,t]:[`name`,t]}
function W(e){let t=new URLSearchParams
,n=L(e)!==`figure`
;for(let r
 of I[L(e)]){let i=e[r]
;if(i){if(r===`contact`){let[e,n]=ni(i)
;t.set(`contact.${e}`,n)
}else n&&B.test(i)&&(r===`from`||r===`to`)?t.set(r,H(r,i)):t.set(r,i)
}}return t}
function G({from:e,to:t}){return!!e&&!!t&&Date.parse(t)<=Date.parse(e)&&!(B.test(t)&&t===e)}
var ri=class{constructor(){this.results=g([]),this.state=g(`asks`),this.refusal=g(null),this.total=g(null),this.completeFrom=g(``),this.unlisted=g(0),this.isSlow=g(!1),this.view=`conversations`,this.asked=``,this.cursor=null,this.turn=0
}
async search(e){let[t,n]=[L(e),W(e).toString()]
;t===this.view&&n===this.asked&&this.turn>0&&this.state.peek()!==`refused`||(t!==this.view&&(this.results.value=[]),this.view=t,this.asked=n,await this.reload())
}
async reload(){this.cursor=null,await this.load()
}
async refresh(){let{turn:e}=this
;if(this.view!==`conversations`||this.asked||this.results.peek().length>50||this.state.peek()===`asks`)return;let t=await ir(this.view,new URLSearchParams,null).catch(()=>null)
;t&&e===this.turn&&(this.results.value=t.results,this.cursor=t.cursor,this.state.value=t.cursor?`more`:`all`)
}
async more(){this.state.peek()===`more`&&await this.load()
}
async load(){this.turn+=1;
let{turn:e,cursor:n,view:r}=this
,i=new URLSearchParams(this.asked)
;this.state.value=`asks`;
try{let t=await f(()=>ir(r,i,n),t=>{if(e!==this.turn||t.code===`search_unavailable`)throw t;this.isSlow.value=!0
})
;if(e!==this.turn)return;this.results.value=ar(n?this.results.peek():[],t.results,i.get(`metric`)??``),n||(this.total.value=t.total??null),this.unlisted.value=(n?this.unlisted.peek():0)+(t.erased??0)+(t.hidden??0),this.completeFrom.value=t.complete_from??``,this.cursor=t.cursor,this.state.value=t.cursor?`more`:`all`,this.refusal.value=null
}catch(n){if(!(n instanceof E)||e!==this.turn)return;n.status===401&&t(n.code),this.refusal.value=n.details,this.results.value=[],this.completeFrom.value=``,this.unlisted.value=0,this.state.value=`refused`
}finally{e===this.turn&&(this.isSlow.value=!1)
}}
}
,K=g(null)
,q=ce({"find.label":`Search by customer`,"find.hint":`Exact email, phone or name`,"filter.add":`Filter`,"filter.title":`Filter conversations`,"filter.from":`From`,"filter.to":`To (inclusive)`,"filter.agent":`Agent`,"filter.queue":`Queue`,"filter.service":`Service`,"filter.state":`Status`,"filter.disposition":`Outcome`,"filter.contact":`Customer`,"filter.any":`Any`,"filter.go":`Search`,"filter.away":`Remove filter: {filter}`,"filter.allAway":`Clear filters`,"filter.unknown":`No match for “{name}”. Choose from the list.`,"filter.fromIs":`From {day}`,"filter.toIs":`To {day}`,"state.new":`New`,"state.open":`Open`,"state.offline":`Wrap-up`,"state.closed":`Completed`,"finds.title":`Search results`,"finds.some":`{count} loaded, newest first`,"finds.all":{one:`{count} conversation`,other:`{count} conversations, newest first`},"finds.asks":`Searching…`,"finds.slow":`The server is not responding. Retrying…`,"finds.more":`Show more`,"finds.none":`No matching conversations.`,"finds.noneHow":`Remove a filter or widen the date range.`,"finds.empty":`No conversations yet.`,"finds.emptyHow":`Conversations appear here as soon as they start.`,"finds.refused":`The search is invalid.`,"finds.refusedHow":`{detail}. Change or remove that filter.`,"finds.backwards":`The end date is before the start date.`,"finds.backwardsHow":`Swap the dates or remove one.`,"finds.customer":`Customer`,"save.title":`Export`,"save.csv":`All results as CSV`,"save.json":`All results as JSON`,"save.one":`Transcript as {kind}`,"save.goes":`{count} rows exported`,"save.stop":`Cancel`,"save.failed":`Export failed. Try again in a moment.`,"sheet.title":`This conversation`,"sheet.again":`Retry`,"sheet.back":`Back to list`,"sum.waited":`Wait time`,"sum.talked":`Duration`,"sum.result":`Outcome`,"sum.by":`Handled by`,"sum.coached":`{agents}, coached by {coaches}`,"contacts.title":`Contacts`,"contacts.open":`Contact`,"text.label":`Search conversations`,"text.hint":`Search all conversations`,"text.noneHow":`Check the spelling, use fewer words, or end a word with * to find its other forms.`,"help.title":`Search tips`,"help.wordsExample":`broken lid`,"help.words":`Both words, anywhere in the conversation`,"help.prefixExample":`refun*`,"help.prefix":`Words that begin with these letters`,"help.phraseExample":`"order number"`,"help.phrase":`This exact phrase, within one message`,"help.more":`Case and accents are ignored. Notes, file names and contact details are searched too. New messages in an open conversation can take five minutes to appear.`,"finds.badText":`Enter at least one letter or digit and at most 64 words. A * must follow at least two characters.`,"finds.incomplete":`The search index is complete from {time}. Older results may be missing.`,"finds.unavailable":`Search is unavailable.`,"finds.unavailableHow":`No server has a search index at the moment. You can still filter by date, customer, agent or queue.`,"match.position":`Match {index} of {count}`,"match.previous":`Previous match`,"match.next":`Next match`,sample:`Sample data`,"filter.channel":`Channel`,"filter.web":`Web chat`,"filter.tag":`Tag`,"filter.missed_deadline":`Missed deadline`,"deadline.first":`First reply`,"deadline.next":`Next reply`,"deadline.idle":`Idle agent`,"deadline.none":`None`,"missed.first":`First reply late`,"missed.next":`Next reply late`,"missed.idle":`Agent idle`,"missed.none":`No missed deadline`,"view.title":`Search in`,"view.conversations":`Conversations`,"view.items":`Other interactions`,"items.label":`Search other interactions`,"items.hint":`Words in calls, emails and tickets`,"items.all":{one:`{count} interaction`,other:`{count} interactions, newest first`},"items.none":`No matching interactions.`,"items.noneHow":`Remove a filter or widen the date range.`,"items.empty":`No other interactions yet.`,"items.emptyHow":`Calls, emails and tickets appear here when another system adds them to a contact.`,"items.sheet":`Interaction`,"items.choose":`Select an interaction to view it.`,"figure.title":`Conversations behind the figure`,"figure.filters":`Filters of the report`,"figure.business":`Business hours`,"figure.leave":`Search all`,"figure.noneHow":`No conversation that you can read counts toward this figure.`,"figure.unlisted":{one:`{count} more conversation counts toward this figure, but it was erased or you cannot open it.`,other:`{count} more conversations count toward this figure, but they were erased or you cannot open them.`}},{de:()=>tt(()=>import(`./search-de.js`),[],import.meta.url)})
,ii=1e3
,J=()=>x.value&&!y()?`contact`:`q`
;function ai(){let e=ne(null)
,t=J()
,n=b.value[t]??``
,r=t===`contact`?`find`:L(b.value)===`items`?`items`:`text`
;d(()=>{e.current&&e.current.value!==n&&(e.current.value=n)
},[n]);
let i=()=>j({[t]:e.current?.value.trim()??``,item:``},{step:!0})
;return C(`form`,{class:`find`,role:`search`,onSubmit:e=>{e.preventDefault(),i()
},children:[C(te,{}),C(`input`,{ref:e,type:`search`,dir:`auto`,maxLength:ii,"aria-label":q(`${r}.label`),placeholder:q(`${r}.hint`),onInput:({currentTarget:e})=>{!e.value&&n&&i()
}}),t===`q`&&C(oi,{})]})}
function oi(){return C(h,{label:q(`help.title`),icon:ee,form:!0,class:`bare`,children:C(`div`,{class:`search-help`,children:[C(`dl`,{children:[`words`,`prefix`,`phrase`].map(e=>C(`div`,{children:[C(`dt`,{children:C(`code`,{children:q(`help.${e}Example`)})}),C(`dd`,{children:q(`help.${e}`)})]},e))}),C(`p`,{class:`soft`,children:q(`help.more`)})]})})}
var si=(e,t)=>{let n=U(e,t)
;if(!n)return t;let r=new Date(`${n}T12:00:00`)
,i={day:`numeric`,month:`short`,...r.getFullYear()===new Date().getFullYear()?{}:{year:`numeric`}}
;return new Intl.DateTimeFormat(M.value,i).format(r)}
,ci=e=>e===`web`?q(`filter.web`):it(e)
;function li(t,r,i=``){switch(t){case`from`:case`to`:return q(`filter.${t}Is`,{day:i&&!dr(r)?F(r,i):si(t,r)});case`agent`:case`bot`:return D(r);case`queue`:return ue(r);case`service`:return n(r);case`unit`:return e(r);case`channel`:return ci(r);case`tag`:return a(r);case`state`:return[`new`,`open`,`offline`,`closed`].includes(r)?q(`state.${r}`):r;case`missed_deadline`:{let e=cr.find(e=>e===r)
;return e?q(`missed.${e}`):r}case`disposition`:return A(r);case`time`:return r===`business`?q(`figure.business`):``;case`metric`:case`part`:case`of`:case`service_level`:return``;case`q`:case`contact`:case`zone`:return r}}
function ui(){let e=z(b.value).filter(([e])=>e!==J())
;return C(m,{children:e.map(([e,t])=>{let n=li(e,t)
,i=q(`filter.away`,{filter:`${q(`filter.${e}`)} ${k(n)}`})
;return C(`button`,{type:`button`,class:`chip`,"aria-label":i,title:i,onClick:()=>j(function(e,t,n){let r=t===`tag`?R(e).filter(e=>e!==n):[]
;return{[t]:r.join(`,`)}}(b.value,e,t),{step:!0}),children:[C(`span`,{dir:`auto`,children:n}),C(r,{size:`small`})]},`${e} ${t}`)})})}
function di({text:e}){let{contacts:t}=sn(e)
,n=_(null)
,r=()=>n.value=null
;return C(m,{children:[t.length>0&&C(`ul`,{class:`contact-hits`,"aria-label":q(`contacts.title`),children:t.map(e=>C(`li`,{children:C(`button`,{type:`button`,class:`button bare`,onClick:()=>n.value=e,children:[C(u,{}),C(`b`,{class:`cut`,dir:`auto`,children:cn(e)}),C(`span`,{class:`cut soft`,dir:`auto`,children:ln(e)})]})},e.contact_id))}),n.value&&C(N,{summary:n.value,onOpen:({session:e})=>{r(),j({open:e},{step:!0})
},onClose:r})]})}
function ea(){let t=b.value
;return C(m,{children:[C(`header`,{class:`figure-heading`,children:[C(`div`,{class:`grow`,children:[C(`p`,{class:`small-text soft`,children:q(`figure.title`)}),C(`h2`,{dir:`auto`,children:t.label??e(t.metric??``)})]}),C(w,{small:!0,onClick:()=>j(an(`all`),{step:!0}),children:q(`figure.leave`)})]}),C(`ul`,{class:`chips`,"aria-label":q(`figure.filters`),children:z(t).map(([e,n])=>{let r=li(e,n,t.zone)
;return r&&C(`li`,{class:`chip`,dir:`auto`,children:r},`${e} ${n}`)})})]})}
var ta=[`contact`,`queue`,`service`,`state`,`disposition`,`channel`,`missed_deadline`]
,na=8
;function ra(){return C(h,{label:q(`filter.add`),icon:l,worded:!0,form:!0,class:`add`,children:C(ia,{held:b.value},JSON.stringify(b.value))})}
function ia({held:e}){let t=_(e.agent?D(e.agent):``)
,n=_(``)
,r=(x.value?.agents??[]).map(({agent:e,nick:t})=>({value:e,label:t||e}))
,i=L(e)===`items`
,a=t=>{let a=new FormData(t)
,o=e=>String(a.get(e)??``).trim()
,s=o(`agent`)
,c=dn(r,s)
;if(s&&r.length&&!c){n.value=q(`filter.unknown`,{name:k(s)});
return}t.closest(`[popover]`)?.hidePopover();
let l=ta.filter(e=>a.has(e)).map(e=>[e,o(e)])
;j({...Object.fromEntries(l),from:H(`from`,o(`from`)),to:H(`to`,o(`to`)),...i?{}:{agent:c?.value??s},tag:[...R(e),o(`tag`)].filter(Boolean).join(`,`),item:``},{step:!0})
}
;return C(`form`,{"aria-label":q(`filter.title`),onSubmit:e=>{e.preventDefault(),a(e.currentTarget)
},children:[C(`div`,{class:`two`,children:[C(O,{label:q(`filter.from`),name:`from`,type:`date`,defaultValue:U(`from`,e.from??``)}),C(O,{label:q(`filter.to`),name:`to`,type:`date`,defaultValue:U(`to`,e.to??``)})]}),!i&&J()===`q`&&C(O,{label:q(`filter.contact`),hint:q(`find.hint`),name:`contact`,defaultValue:e.contact??``}),!i&&ie.value&&C(oa,{agents:r,text:t,trouble:n}),!i&&C(aa,{held:e}),C(w,{type:`submit`,primary:!0,children:q(`filter.go`)})]})}
function aa({held:e}){let t=x.value
,r=[...new Set(t?.services.flatMap(({dispositions:e})=>e))].sort((e,t)=>e.localeCompare(t))
,i=[`web`,...(t?.channels??[]).map(({channel:e})=>e)]
,o=R(e)
,s=o.length<na?de().filter(e=>!o.includes(e)):[]
,c=q(`filter.any`)
;return C(`div`,{class:`two`,children:[C(Y,{name:`queue`,held:e,any:c,all:t?.queues.map(({queue:e})=>[e,ue(e)])}),C(Y,{name:`service`,held:e,any:c,all:t?.services.map(({service:e})=>[e,n(e)])}),C(Y,{name:`state`,held:e,any:c,all:ur.map(e=>[e,q(`state.${e}`)])}),C(Y,{name:`disposition`,held:e,any:c,all:r.length?r.map(e=>[e,A(e)]):void 0}),y()&&C(m,{children:[C(Y,{name:`channel`,held:e,any:c,all:i.map(e=>[e,ci(e)])}),C(Y,{name:`missed_deadline`,held:e,any:c,all:cr.map(e=>[e,q(`deadline.${e}`)])})]}),s.length>0&&C(Y,{name:`tag`,held:{},any:c,all:s.map(e=>[e,a(e)])})]})}
function oa({agents:e,text:t,trouble:n}){return C(er,{name:`agent`,label:q(`filter.agent`),choices:e,text:t.value,onText:e=>{t.value=e,n.value=``
},trouble:n.value})}
function Y({name:e,held:t,any:n,all:r}){let i=t[e]??``
,a=q(`filter.${e}`)
;if(!r)return C(O,{label:a,name:e,defaultValue:i});let o=r.map(([e=``,t=e])=>({value:e,label:t}))
;return i&&!o.some(e=>e.value===i)&&o.push({value:i,label:i}),C(O,{label:a,name:e,choices:o,emptyLabel:n,value:i},o.length)}
function sa({snippets:e}){return C(m,{children:e.map(({parts:e},t)=>C(`span`,{class:`snippet`,dir:`auto`,children:e.map(({text:e,match:t},n)=>t?C(`mark`,{children:e},n):e)},t))})}
var ca=(e,t)=>e.isActive(t)||!!e.board.value?.open.some(e=>e.session===t&&e.agent)
;function la({desk:e,head:t,contribution:n}){let{contact:r,identity:i,started:a,disposition:o,snippets:s}=t
,c=lr(b.value)
,l={alias:r.email||r.phone||i||Object.values(r)[0]||``,time:c?F(a,c):T(a),result:n||A(o??``),snippets:!!s?.length&&C(sa,{snippets:s})}
,u=nn(t)
,d=u.status===`wrap_up`&&!ca(e,t.session)
;return C(rn,{desk:e,entry:d?{...u,status:`closed`}:u,found:l})}
function ua({found:{item:e,at:t,contact_name:n,snippets:r}}){let i=b.value.item===e.item_id
;return C(`li`,{children:C(`a`,{class:`line hit ${i?`here`:``}`,"aria-current":i?`true`:void 0,...st({item:e.item_id,open:``}),children:[C(rt,{}),C(`b`,{class:`cut`,dir:`auto`,children:e.title}),C(`span`,{class:`time`,children:T(t)}),r.length>0?C(sa,{snippets:r}):C(`span`,{class:`last cut`,dir:`auto`,children:e.text}),C(`span`,{class:`details`,children:[C(`span`,{class:`cut grow`,dir:`auto`,children:n}),P(e.kind)]})]})})}
var da=500
,eo=1e6
,X=g(null)
;async function Z(e){for(let t=1
;;t+=1){let n={Authorization:`Bearer ${s.peek()?.token??``}`}
,r=await fetch(new URL(e,c),{headers:n}).catch(()=>null)
;if(r?.ok)return r;if(r&&r.status<500&&r.status!==429)throw new E(r.status,await r.json().catch(()=>null));if(t===8)throw new E(r?.status??0);await ae(250*2**t)
}}
var to=e=>Z(`${e}&bom=true`).catch(t=>t instanceof E&&!t.retryable?Z(e):Promise.reject(t))
;function Q(e,t,n){let r=URL.createObjectURL(new Blob(e,{type:t}))
;Object.assign(document.createElement(`a`),{href:r,download:n}).click(),setTimeout(()=>URL.revokeObjectURL(r),6e4)
}
var no=e=>e.slice(e.indexOf(`
`)+1)
,ro=e=>e.split(`
`).length-1
;async function io(e,t){X.value={rows:0};
let n=W(e)
;n.set(`limit`,String(da)),n.set(`format`,t);
let r=[]
;try{for(let e=null
,i=!0
;i||e;i=!1){e&&n.set(`cursor`,e);
let a=await(i&&t===`csv`?to:Z)(`v1/records?${n}`)
,o
;if(X.value===null)return!1;if(t===`csv`){let t=await a.text()
;r.push(i?`﻿${t}`:no(t)),o=ro(t)-1,e=a.headers.get(`x-next-cursor`)
}else{let t=await a.json()
;r.push(...t.records.map(e=>JSON.stringify(e))),o=t.records.length,e=t.cursor
}if(X.value={rows:X.value.rows+o},X.value.rows>=eo)break}return t===`csv`?Q(r,`text/csv;charset=utf-8`,`conversations.csv`):Q([`[
`,r.join(`,
`),`
]
`],`application/json`,`conversations.json`),!0}finally{X.value=null
}}
async function ao(e,t){let n=await Z(`v1/records/${e}/transcript?format=${t}`)
;Q([await n.text()],n.headers.get(`Content-Type`)??``,`conversation-${e}.${t}`)
}
function oo(){let e=_(!1)
,t=t=>{e.value=!1,io(b.value,t).catch(()=>e.value=!0)
}
;return X.value?C(`span`,{class:`row`,role:`status`,children:[q(`save.goes`,{count:X.value.rows}),C(w,{bare:!0,small:!0,onClick:()=>X.value=null,children:q(`save.stop`)})]}):C(m,{children:[e.value&&C(`span`,{role:`alert`,children:q(`save.failed`)}),C(h,{label:q(`save.title`),icon:i,worded:!0,children:[C(w,{bare:!0,onClick:()=>t(`csv`),children:q(`save.csv`)}),C(w,{bare:!0,onClick:()=>t(`json`),children:q(`save.json`)})]})]})}
function so(){return C(`fieldset`,{class:`switch views`,children:[C(`legend`,{class:`unseen`,children:q(`view.title`)}),[`conversations`,`items`].map(e=>C(`label`,{children:[C(`input`,{type:`radio`,name:`view`,checked:L(b.value)===e,onChange:()=>j({tab:e===`items`?e:``,item:``},{step:!0})}),q(`view.${e}`)]},e))]})}
function co(e){let t=nt(()=>new ri,[])
;return d(()=>(K.value=t,()=>{K.value=null
}),[]),d(()=>{t.state.peek()!==`asks`&&t.reload()
},[b.value.q?lt.value:0,e.bulk.total.value&&e.lists.revision.value]),d(()=>{G(b.value)||t.search(b.value)
},[b.value]),d(()=>tn(()=>e.bulk.selected.peek().length>0||void t.refresh(),en),[]),re(()=>{e.lists.listed.value=t.results.value.flatMap(e=>`head`in e?[nn(e.head)]:[])
},[t.results.value]),t}
function lo({desk:e}){let t=co(e)
,n=!G(b.value)
,r=n?t.results.value:[]
,i=L(b.value)
,a=function(e){let t=v(async()=>e?S(`GET /v1/statistics/metrics`,{}):null,e).data.value
;return t?[...t.metrics,...t.breakdowns].find(({name:t})=>t===e)?.unit:void 0}(b.value.metric??``)
;return C(`section`,{class:`finder`,"aria-label":q(`finds.title`),children:[C(i===`figure`?ea:uo,{}),C(`div`,{class:`count-line`,children:[C(`span`,{role:`status`,children:n&&es(t)}),r.length>0&&i===`conversations`&&C(oo,{})]}),C(`div`,{role:`status`,children:[ct.value&&C(`p`,{class:`notice`,children:q(`sample`)}),t.completeFrom.value&&C(`p`,{class:`notice`,children:q(`finds.incomplete`,{time:T(t.completeFrom.value)})}),t.unlisted.value>0&&C(`p`,{class:`notice`,children:q(`figure.unlisted`,{count:t.unlisted.value})})]}),C(`div`,{class:`roll-list`,children:[C(ts,{finds:t}),C(`ul`,{children:r.map(t=>`head`in t?C(la,{desk:e,head:t.head,contribution:t.share&&nr(t.share,a)},t.id):C(ua,{found:t.found},t.id))}),n&&t.state.value===`more`&&C(ns,{finds:t})]})]})}
function uo(){let{q:e,contact:t}=b.value
,n=L(b.value)===`items`
;return C(m,{children:[C(ai,{}),(n||y()&&ie.value)&&C(so,{}),y()&&!n&&C(di,{text:t??e??``}),C(`div`,{class:`chips`,children:[C(ui,{}),C(ra,{})]})]})}
function es({state:e,results:t,total:n,isSlow:r}){let i=t.value.length
;if(e.value===`asks`)return q(r.value?`finds.slow`:`finds.asks`);if(i===0)return``;let a=e.value===`all`?i:n.value
;return a===null?q(`finds.some`,{count:i}):q(L(b.value)===`items`?`items.all`:`finds.all`,{count:a})}
function ts({finds:e}){let t=L(b.value)
,n=z(b.value).length>0
,r=n&&t!==`figure`&&C(w,{onClick:()=>j(Object.fromEntries(I[t].map(e=>[e,``])),{step:!0}),children:q(`filter.allAway`)})
;if(G(b.value))return C($,{title:q(`finds.backwards`),how:q(`finds.backwardsHow`),more:r});if(e.state.value===`refused`){let{detail:t=``,title:n=``,code:i,field:a}=e.refusal.value??{}
;if(i===`search_unavailable`){let t=C(w,{onClick:()=>void e.reload(),children:q(`sheet.again`)})
;return C($,{title:q(`finds.unavailable`),how:q(`finds.unavailableHow`),more:t})}let o=q(`finds.refusedHow`,{detail:k((t||n).replace(/\.$/,``))})
,s=i===`malformed_query`&&a===`q`?q(`finds.badText`):o
;return C($,{title:q(`finds.refused`),how:s,more:r})}if(e.state.value!==`all`||e.results.value.length>0)return null;let i=n?`none`:`empty`
,a=t===`items`?`items`:`finds`
,o=t===`figure`?`figure.noneHow`:b.value.q?`text.noneHow`:`${a}.${i}How`
;return C($,{title:q(`${a}.${i}`),how:q(o),more:r})}
function $({title:e,how:t,more:n}){return C(`div`,{class:`empty`,role:`status`,children:[C(`p`,{children:C(`b`,{children:e})}),C(`p`,{children:t}),n]})}
function ns({finds:e}){let t=ne(null)
;return d(()=>{if(!t.current)return;let n=new IntersectionObserver(([t])=>{t?.isIntersecting&&e.more()
})
;return n.observe(t.current),()=>n.disconnect()},[]),C(`div`,{ref:t,class:`more`,children:C(w,{bare:!0,onClick:()=>void e.more(),children:q(`finds.more`)})})}
var rs=`search-match`
,is=/[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}\p{sc=Thai}\p{sc=Khmer}\p{sc=Lao}\p{sc=Myanmar}]/u
,as=/[\p{L}\p{M}]/u
,os=/\p{N}/u
,ss=({parts:e})=>e.filter(({match:e})=>e).map(({text:e})=>e)
;function cs(e=``,t=``){let n=n=>n.test(e)&&n.test(t)
;return!is.test(e+t)&&(n(as)||n(os))}
function ls(e,t){let n=[]
;for(let r=t?e.indexOf(t):-1
;r>=0;r=e.indexOf(t,r+t.length)){let i=r+t.length
;!cs(e[r-1],e[r])&&!cs(e[i-1],e[i])&&n.push([r,i])
}return n}
function us(e,t){let n=[]
,r=document.createTreeWalker(e,NodeFilter.SHOW_TEXT)
;for(let e=r.nextNode()
;e;e=r.nextNode()){if(e.parentElement?.closest(`.at, .author`))continue;let r=e.nodeValue??``
;for(let[i,a]
of[...new Set(t)].flatMap(e=>ls(r,e))){let t=new Range
;t.setStart(e,i),t.setEnd(e,a),n.push(t)
}}return n}
function ds(e,t){d(()=>{let n=document.querySelector(`main .sheet`)
;if(!n||!(`highlights`in CSS))return;let r=()=>{let r=new Highlight
;for(let i
 of n.querySelectorAll(e))for(let e
 of us(i,t))r.add(e);
CSS.highlights.set(rs,r)
}
;r();
let i=new MutationObserver(r)
;return i.observe(n,{childList:!0,subtree:!0}),()=>{i.disconnect(),CSS.highlights.delete(rs)
}},[e,t.join(`
`)])
}
function ec(){let e=K.value?.results.value.find(({id:e})=>e===b.value.item)
,t=e&&`found`in e?e.found:void 0
;return C(`section`,{class:`sheet wide`,"aria-label":q(`items.sheet`),children:t?C(tc,{found:t},t.item.item_id):C(`div`,{class:`empty`,role:`status`,children:C(`p`,{children:q(`items.choose`)})})})}
function tc({found:{item:e,at:t,contact_id:n,contact_name:r,snippets:i}}){let a=_(!1)
,o=()=>a.value=!1
;return ds(`.item-text`,i.flatMap(ss)),C(m,{children:[C(`header`,{children:[C(w,{bare:!0,small:!0,class:`back`,iconLabel:q(`sheet.back`),onClick:()=>j({item:``}),children:C(ot,{class:`back-arrow`})}),C(`h2`,{class:`cut`,dir:`auto`,children:r||q(`finds.customer`)}),C(`span`,{class:`soft cut grow`,children:[P(e.kind),le(t),et(t)].join(`, `)}),C(w,{bare:!0,icon:u,onClick:()=>a.value=!0,children:q(`contacts.open`)})]}),C(`article`,{class:`item-text`,tabIndex:0,children:[C(`h3`,{dir:`auto`,children:e.title}),C(`p`,{dir:`auto`,children:C(un,{text:[e.text,e.url].filter(Boolean).join(`

`)})})]}),a.value&&C(N,{summary:{contact_id:n,names:r?[r]:[],identifiers:[]},onOpen:({session:e})=>{o(),j({tab:``,item:``,open:e},{step:!0})
},onClose:o})]})}
var nc=[`message`,`note`,`notice`]
;function rc({model:e,pinned:t},n){let{session:r}=e
,{seqs:i=[],words:a=[]}=v(async()=>n?S(`GET /v1/records/{session}/matches`,{path:{session:r},query:{q:n}}):null,`${r} ${n}`).data.value??{}
,o=new Set(e.events.value.filter(({type:e})=>nc.includes(e)).map(({seq:e})=>e))
,s=i.filter(e=>o.has(e))
,c=_(0)
,l=s[c.value]
;ds([`header h2`,...s.map(e=>`[data-seq="${e}"]`)].join(),a),d(()=>{c.value=0
},[n]),d(()=>{let e=document.querySelector(`.sheet [data-seq="${l}"]`)
;return e?.setAttribute(`aria-current`,`true`),e?.scrollIntoView({block:`center`}),()=>e?.removeAttribute(`aria-current`)},[l,t.value>0]);
let u=e=>c.value=(c.value+e+s.length)%s.length
,[ee=1/0]=s
,f=2*e.events.value.filter(e=>e.seq>=ee).length
;return{count:s.length,index:c.value,rows:f,move:u}}
function ic({one:e,q:t}){let{count:n,index:r,rows:i,move:a}=rc(e,t)
;return re(()=>(e.pinned.value=i,()=>{e.pinned.value=0
}),[i]),n===0?null:C(`div`,{class:`match-steps`,children:[C(`span`,{role:`status`,children:q(`match.position`,{index:r+1,count:n})}),C(w,{bare:!0,small:!0,class:`previous`,icon:o,iconLabel:q(`match.previous`),disabled:n<2,onClick:()=>a(-1)}),C(w,{bare:!0,small:!0,icon:o,iconLabel:q(`match.next`),disabled:n<2,onClick:()=>a(1)})]})}
var ac=(e,t)=>Math.max(0,Math.round((Date.parse(t)-Date.parse(e))/1e3))
;function oc(e){let t={nick:``,waited:null,talked:null,agents:[],coaches:[],result:``,notes:[]}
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
;return n&&(t.waited=ac(n,r||o)),r&&(t.talked=ac(r,o)),t}
function sc({one:{session:e,model:t,facts:n}}){let{error:r,run:a}=se()
;return C(`section`,{class:`record`,children:[C(`h2`,{children:[q(`sheet.title`),dt(t.events.value)&&C(`span`,{class:`chip sample`,children:q(`sample`)})]}),n.value.isClosed&&C(cc,{all:oc(t.events.value)}),C(`div`,{class:`contact-actions`,children:[C(h,{label:q(`save.title`),icon:i,worded:!0,children:[`json`,`xml`].map(t=>C(w,{bare:!0,onClick:()=>void a(()=>ao(e,t)),children:q(`save.one`,{kind:t.toUpperCase()})},t))}),C(on,{of:{session:e}}),C(ut,{model:t})]}),C(at,{text:r.value})]})}
function cc({all:e}){let t=e=>e.map(e=>k(D(e))).join(`, `)
,[n,r]=[t(e.agents),t(e.coaches)]
,i=[[q(`sum.waited`),e.waited!==null&&p(e.waited)],[q(`sum.talked`),e.talked!==null&&p(e.talked)],[q(`sum.result`),A(e.result)],[q(`sum.by`),r?q(`sum.coached`,{agents:n,coaches:r}):n]].filter(([,e])=>e)
;return i.length===0?null:C(`dl`,{class:`facts figures`,children:i.map(([e,t])=>C(`div`,{children:[C(`dt`,{children:e}),C(`dd`,{dir:`auto`,children:t})]},e))})}
export{lo as Finder,ec as ItemSheet,ic as Matches,sc as RecordDetails};
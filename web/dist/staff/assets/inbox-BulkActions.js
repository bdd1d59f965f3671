import{$r as dr,Br as t,Cn as n,Dr as r,En as i,Ir as a,Mt as o,Nn as s,Ot as c,Pn as l,Rn as u,S,Vn as f,Xr as p,Yn as m,Zr as h,_,_r as g,at as v,b as ee,cr,dr as y,ei,fr as b,ft as x,gn as re,hr as j,m as ie,pt as C,qn as w,qr as ae,rt,sr as T,ti as E,vt as D,w as se,wn as ce,wr as O,xn as le,yn as k,yt as A}from"./shared.js";import{L as ue,d}from"./talk.js";import{F as de,H,M,N as et,R as tt,S as ct,V,Y,_ as I,g as oe,h as st,i as L,r as R}from"./work.js";import{i as z,n as B,r as P,t as at}from"./macros.js";import{Q as ot,it,nt}from"./channels.js";var lt=50
,N=({session:e},t)=>({path:{session:e},body:{id:j(),...t}})
,ut=async e=>(await m(`POST /v1/sessions/{session}/pull`,N(e,e.agent?{from:e.agent}:{})),H(`done.taken`))
;async function U({session:e,status:t,agent:n,readable:r},i){if(!r||t===`follow_up`)return;let o=await f(`GET /v1/inbox/{session}`,{path:{session:e}})
;if((o.status===`active`||o.inbox&&o.agent)&&![n,i].includes(o.agent))throw new R(H(`failed.taken`,{name:a(le(o.agent??``))}));if(t===`parked`&&(o.status===`waiting`||o.status===`open`))throw new R(H(`failed.woken`))}
async function dt(e,t,n){let r=n?{due:new Date(T.now()+n).toISOString()}:null
,i=e.status===`parked`?await sn(e):r
;if(!i)return!1;try{return await m(`POST /v1/sessions/{session}/park`,N(e,{...i,workbin:`agent:${t}`})),!0}catch(t){if(t instanceof y&&(t.code===`not_async`||e.inbox&&t.code===`no_target`))return!1;throw t}}
var en=({target:e,label:t},n)=>async r=>{let i=a(t)
;await U(r);
let o=!r.inbox||r.status===`parked`
;return`agent`in e&&o&&await dt(r,e.agent,n)?H(r.inbox?`done.assigned`:`done.moved`,{name:i}):(await m(`POST /v1/sessions/{session}/transfer`,N(r,e)),H(`agent`in e?r.inbox?`done.assigned`:`done.offered`:`done.transferred`,{name:i}))}
,tn=e=>async t=>(await m(`POST /v1/sessions/{session}/tags`,N(t,{add:[e]})),H(`done.tagged`,{name:u(e)}))
;async function nn(e,t){let{seq:n}=await K(e)
,r={path:{session:e.session},query:{from:Math.max(0,n-lt)}}
,{events:i}=await f(`GET /v1/sessions/{session}/events`,r)
;return(i.find(({at:e})=>Date.parse(e)>t)?.seq??n+1)-1}
async function W(e,t,n){await U(e);
let[r,i]=[!!e.inbox,e.seq||await nn(e,t)]
;return await m(`POST /v1/sessions/{session}/conclude`,N(e,{...n,after:i,...r&&{undoable:r}})),r}
var G=e=>async(t,n)=>{if(t.status===`follow_up`)return await m(`POST /v1/follow-ups/{session}/dismiss`,{path:{session:t.session}}),H(`done.dismissed`);if(await W(t,n,e?{disposition:e}:{}))return{text:H(`done.closed`)};let r=await K(t).catch(()=>null)
;return H(r?.state===`online`?`done.left`:`done.closed`)}
,rn=async(e,t)=>e.status===`follow_up`?G(``)(e,t):await W(e,t,{spam:!0})?{text:H(`done.spam`)}:H(`done.spam`)
,an=async e=>{try{await m(`POST /v1/sessions/{session}/pull`,N(e,{}))
}catch(t){if(!(t instanceof y&&t.code===`already_closed`))throw t;let n={path:{session:e.session},header:{"Idempotency-Key":j()},body:{}}
,{session:r}=await m(`POST /v1/records/{session}/reopen`,n)
,i=e.agent?{agent:e.agent}:e.queue&&{queue:e.queue}
;i&&e.agent!==w.peek()?.agent&&await m(`POST /v1/sessions/{session}/transfer`,N({...e,session:r},i))
}return H(`done.undone`)}
,on=e=>async({session:t,seq:n},r)=>e({...await f(`GET /v1/inbox/{session}`,{path:{session:t}}),seq:n},r)
,K=({session:e})=>f(`GET /v1/sessions/{session}`,{path:{session:e}})
;async function sn(e){let{seq:t}=await K(e)
,{parked:n}=await f(`GET /v1/records/{session}`,{path:{session:e.session}})
;return n&&Date.parse(n.due)>T.now()?{after:t,due:n.due,on_due:n.on_due}:null}
var cn=50
,q=`session.bulk.run`
,J=`session.bulk.typed`
,F=e=>`session.${e}.draft.bulk`
,X=({language:e=``})=>e.toLowerCase().replace(/[-_].*/,``)
;async function Z({session:e},t){let{responses:n}=await m(`GET /v1/responses`,{query:{session:e,q:t,limit:cn}})
,r=n.find(e=>e.name===t)
;if(!r)throw new R(H(`failed.response`));return r}
async function ln({session:e}){let t
;for(let n=0
,r=!0
;r;){let i=await m(`GET /v1/sessions/{session}/events`,{path:{session:e},query:{from:n}})
;for(let e
 of i.events)e.type===`created`&&(t=e.data?.[ot]),e.type===`data`&&(t=e.removed?.includes(`staff.email_cc`)?``:e.set?.[`staff.email_cc`]??t);
[n,r]=[i.next,i.more]
}return nt(t).filter(it)}
async function Q(e,t,{name:n,text:r,content:i,file:a,effects:o}){let[s,c]=[P(o),ce(e.channel??``)?.kind===`email`]
,l={text:M(r,i),after:e.seq,unless_answered:!0,...a&&{response:n},...c?{cc:await ln(e)}:i&&{content:i},...et(s)}
,u=new FormData
;u.append(c?`email`:`message`,JSON.stringify(l));
let S={path:{session:e.session},header:{"Idempotency-Key":t},file:u}
,f=w.peek()?.token
;return await b(()=>cr(`POST /v1/sessions/{session}/messages`,{...S,token:f})).catch(e=>{if(!(e instanceof y&&e.code===`message_id_reused`))throw e}),[(r||a)&&H(`done.replied`),...s.map(B)].filter(Boolean).join(` · `)}
async function un({id:e,plan:t},n,r){let{session:i,seq:a}=n
,o=`${e}-${i}`
;return`response`in t?Q(n,o,await Z(n,t.response)):`texts`in t?Q(n,o,{name:``,text:t.texts[X(n)]??``}):(await b(()=>U(n,r)),await m(`POST /v1/sessions/{session}/park`,{path:{session:i},body:{id:o,after:a,due:t.due}}),H(`done.snoozed`,{due:O(t.due)}))}
async function dn(e,t,n){let{agent:r,bulk:i,tab:a}=e
,o=()=>w.peek()?.agent===r
,s=async e=>{let n=await un(t,e,r).then(e=>({isDone:!0,text:e}),e=>({isDone:!1,text:L(e)}))
;return o()?a.get(F(e.session))&&a.set(F(e.session),{entry:e,result:n}):i.stop(),n}
;await i.run(n.map(({entry:e})=>e),async e=>{let{isDone:t,text:r}=n.find(t=>t.entry.session===e.session)?.result??await s(e)
;if(!t)throw new R(r);return r}),o()&&(tr(e),`texts`in t.plan&&i.selected.peek().length===0&&a.remove(J))
}
async function er(e){let t=e.tab.get(q)
;if(!t||e.bulk.isRunning)return!1;let n=t.sessions.flatMap(t=>e.tab.get(F(t))??[])
;return e.bulk.restore(n.map(({entry:e})=>e)),await dn(e,t,n),!0}
function tr({tab:e}){for(let t
 of e.get(q)?.sessions??[])e.remove(F(t));
e.remove(q)
}
var nr=({inbox:e,status:t})=>!!e&&(t===`open`||t===`parked`)
;function rr(e){let t=e.filter(nr)
,[n,r]=[e.length-t.length,t.length-200]
,i=[n>0&&H(`run.others`,{count:n}),r>0&&H(`run.excess`,{max:200,count:r})]
;return[t.slice(0,200),i.filter(Boolean).join(` `)]}
var $=({language:e,count:t})=>H(`reply.audience`,{language:e?r(e):H(`reply.unknown`),count:t})
;function ir({entries:e,tab:n,onStart:r,onClose:i}){let[a,o]=rr(e)
,s=function(e){let t=new Map
;for(let n
 of e){let e=X(n)
,{first:r=n,count:i=0}=t.get(e)??{}
;t.set(e,{language:e,first:r,count:i+1})
}return[...t.values()].sort((e,t)=>t.count-e.count)}(a)
,c=t(``)
,{value:u}=c
,S=t(n.get(`session.bulk.typed`)??{})
,f=e=>e&&S.value[e.language]?.trim()||``
,p=v(async()=>u?Promise.all(s.map(({first:e})=>Z(e,u))).catch(L):null,u).data.value
,m=Array.isArray(p)?p:null
,h=P(m?.[0]?.effects)
,_=h.find(e=>a.every(({service:t})=>at(e,l(t)?.unit??``)))
,g=Object.fromEntries(s.map(e=>[e.language,f(e)||f(s[0])]))
;return k(x,{title:H(`reply.title`,{count:a.length}),action:H(`reply.send`,{count:a.length}),disabled:u?!m||!!_:!f(s[0]),error:typeof p==`string`?p:_?z(`macro.impossible`,{step:B(_)}):``,onSubmit:()=>r(a,u?{response:u}:{texts:g}),onClose:i,children:[k(`div`,{class:`bulk-reply`,children:[k(ar,{session:s[0]?.first.session??``,chosen:u,onChoose:e=>c.value=e}),k(`div`,{class:`audiences`,children:[s.map((e,t)=>u?k(or,{audience:e,response:m?.[t],isOnly:s.length===1},e.language):k(A,{label:$(e),lines:t===0?4:2,dir:`auto`,autofocus:t===0,placeholder:t===0?``:H(`reply.same`),value:S.value[e.language]??``,onInput:({currentTarget:t})=>{S.value={...S.value,[e.language]:t.value},n.set(J,S.value)
}},e.language)),h.length>0&&k(`p`,{children:`${z(`macro.also`)} ${h.map(B).join(` · `)}`})]})]}),o&&k(`p`,{class:`soft`,children:o})]})}
function ar({session:e,chosen:n,onChoose:r}){let i=t(``)
,{data:a,problem:o}=v(()=>f(`GET /v1/responses`,{query:{session:e,q:i.peek()}}),``,i.value)
,s=a.value?.responses
;return k(`fieldset`,{class:`options`,children:[k(`legend`,{class:`unseen`,children:H(`reply.what`)}),k(C,{name:`response`,value:``,checked:!n,onSelect:()=>r(``),children:H(`reply.typed`)}),k(`input`,{class:`field`,type:`search`,"aria-label":H(`reply.find`),placeholder:H(`reply.find`),onInput:({currentTarget:e})=>i.value=e.value,onKeyDown:e=>e.key===`Enter`&&e.preventDefault()}),k(`div`,{class:`scrolls`,children:[s?.map(({name:e})=>k(C,{name:`response`,value:e,checked:e===n,onSelect:()=>r(e),children:g(e)},e)),s?.length===0&&k(`p`,{class:`soft`,children:Y(`responses.none`)}),o.value&&k(`p`,{class:`soft`,children:rt(o.value)})]})]})}
function or({audience:e,response:t,isOnly:n}){if(!t||!(t.text||t.file))return null;let{text:r,content:i,file:o,language:s}=t
,c=!!e.language&&!!s&&X(t)!==e.language
,l=!n&&!(e.language&&s)
,u=c?H(`reply.untranslated`):l&&H(`reply.default`)
;return k(`div`,{role:`group`,"aria-label":$(e),children:[k(`p`,{children:[k(`b`,{children:$(e)}),` `,u&&k(`span`,{class:`chip untranslated`,children:u})]}),k(`p`,{class:`small-text soft`,children:Y(`responses.seen`,{name:a(d(e.first.nick,e.first.session))})}),k(`div`,{class:`sample`,lang:s,children:[k(ue,{text:M(r,i),markdown:!0}),o&&k(de,{name:o})]})]})}
function sr({entries:e,onStart:n,onClose:r}){let[i,a]=rr(e)
,o=ae(()=>T.now(),[])
,s=oe(o)
,c=t(I(s[0]??o))
;return k(x,{title:H(`snooze.title`,{count:i.length}),action:Y(`park.go`),onSubmit:()=>n(i,{due:new Date(c.value).toISOString()}),onClose:r,children:[k(A,{label:Y(`park.hint`),type:`datetime-local`,required:!0,min:I(o+6e4),max:I(o+st),value:c.value,onInput:({currentTarget:e})=>c.value=e.value}),k(`div`,{class:`row presets`,children:s.map((e,t)=>k(D,{small:!0,onClick:()=>c.value=I(e),children:O(e,o)},t))}),a&&k(`p`,{class:`soft`,children:a})]})}
var te=[1,4,24]
,lr=100
,ur=36e5
;function e({desk:e}){let{bulk:n}=e
,{value:r}=e.lists.listed
,a=new Set(n.selected.value)
,s=r.filter(({session:e})=>a.has(e))
;h(()=>{!n.isRunning&&s.length<n.selected.peek().length&&(n.selected.value=s.map(({session:e})=>e))
},[r,n.isRunning]);
let c=i.value!==null
;ei(()=>void(c&&er(e).then(t=>t&&e.lists.refresh())),[c]);
let l=t(!1)
,u=async()=>{l.value=!0,await e.lists.readRest(),await new Promise(e=>setTimeout(e));
let t=V.value===`mine`&&!ct(ee.value)
,r=e.lists.listed.value.map(({session:e})=>e).filter(n=>t||!e.isActive(n))
;n.selected.value.length>0&&n.select(r,!0),l.value=!1
}
,[S,f]=dr(null)
,p=async t=>{f(null),await n.run(S?.entries??s,V.peek()===`all`?on(t):t),e.lists.refresh()
}
;return k(E,{children:[s.length>0&&k(`div`,{class:`list-tools`,children:[k(`div`,{class:`row`,children:[k(`b`,{class:`grow`,children:H(`selected`,{count:s.length})}),k(D,{bare:!0,small:!0,onClick:u,children:H(`select.all`)}),k(D,{bare:!0,small:!0,icon:o,iconLabel:H(`select.none`),onClick:()=>n.clear()})]}),k(ne,{entries:s,isBusy:n.isRunning||l.value,onRun:p,onOpen:e=>f({Dialog:e,entries:s})})]}),S&&k(S.Dialog,{entries:S.entries,tab:e.tab,onRun:p,onStart:async(t,n)=>{f(null),await function(e,t,n){let r=t.map(t=>({entry:e.bulk.asSelected(t)}))
,i={id:j().slice(0,16),plan:n,sessions:t.map(({session:e})=>e)}
;for(let t
 of r)e.tab.set(F(t.entry.session),t);
return e.tab.set(q,i),dn(e,i,r)}(e,t,n),e.lists.refresh()
},onClose:()=>f(null)}),k(ii,{bulk:n,onStop:()=>{n.stop(),tr(e)
},onChange:()=>e.lists.refresh()})]})}
function ne({entries:e,isBusy:t,onRun:r,onOpen:i}){let a=!t&&e.some(({status:e})=>e!==`closed`)
,o=!t&&e.some(({status:e})=>e!==`closed`&&e!==`follow_up`)
;return k(`div`,{class:`row`,role:`group`,"aria-label":H(`actions`),children:[e.some(nr)&&k(E,{children:[k(D,{small:!0,primary:!0,disabled:t,onClick:()=>i(ir),children:H(`reply`)}),k(D,{small:!0,disabled:t,onClick:()=>i(sr),children:Y(`park.go`)})]}),k(D,{small:!0,disabled:!o,onClick:()=>r(ut),children:H(`take`)}),k(D,{small:!0,disabled:!o,onClick:()=>i(ti),children:H(`assign`)}),n().length>0&&k(D,{small:!0,disabled:!o,onClick:()=>i(ni),children:H(`tag`)}),k(D,{small:!0,disabled:!a,onClick:()=>i(ri),children:H(`close`)}),e.every(({inbox:e})=>e)&&k(D,{small:!0,disabled:!a,onClick:()=>r(rn),children:H(`spam`)})]})}
function ti({entries:e,onRun:n,onClose:r}){let a=t(``)
,o=_(a.value)
,s=tt(i.value)
,c=se(s,a.value)
,l=i.value?.agents.find(e=>c&&`agent`in c.target&&e.agent===c.target.agent)
,u=e.filter(({inbox:e})=>!e)
,f=u.filter(({status:e})=>e!==`parked`).length
,p=t(0)
,m=l&&f>0?p.value:0
,h=l?ie(l):``
;return k(x,{title:H(`assign.title`,{count:e.length}),action:H(`assign`),disabled:!c,onSubmit:()=>c&&n(en(c,m*ur)),onClose:r,children:[k(S,{name:`target`,label:Y(`transfer.to`),empty:o,choices:s,text:a.value,onText:e=>a.value=e}),l&&f>0&&k(A,{label:H(`assign.how`),value:String(m),choices:[0,...te].map(e=>({value:String(e),label:H(e?`assign.keep`:`assign.offer`,{count:e})})),onChange:({currentTarget:e})=>p.value=Number(e.value)}),m>0&&k(`p`,{class:`soft`,children:H(`assign.kept`)}),l&&f<u.length&&k(`p`,{class:`soft`,children:H(`assign.hint`)}),k(`p`,{class:`availability`,role:`status`,children:h||u.length>0&&(!l||f>0&&m===0)&&c?.warning})]})}
function ni({entries:e,onRun:t,onClose:r}){return k(x,{title:H(`tag.title`,{count:e.length}),action:Y(`tags.add`),onSubmit:e=>t(tn(String(e.get(`tag`)))),onClose:r,children:k(A,{name:`tag`,label:H(`tag.name`),choices:n().map(e=>({value:e,label:u(e)}))})})}
function ri({entries:e,onRun:t,onClose:n}){let r=e.filter(({status:e})=>e!==`follow_up`).map(({service:e})=>l(e)?.dispositions??[])
,i=[...new Set(r.flat())].filter(e=>r.every(t=>t.length===0||t.includes(e)))
;return k(x,{title:H(`close.title`,{count:e.length}),action:H(`close`),onSubmit:e=>t(G(String(e.get(`disposition`)??``))),onClose:n,children:[k(`p`,{children:H(`close.hint`)}),i.length>0&&k(A,{name:`disposition`,label:Y(`finish.result`),emptyLabel:H(`close.none`),choices:i.map(e=>({value:e,label:s(e)}))})]})}
function ii({bulk:e,onStop:t,onChange:n}){let r=p(null)
,[i,a]=[e.total.value,e.results.value]
,[s,l]=[a.filter(({isDone:e})=>e),a.filter(({isDone:e})=>!e)]
;return h(()=>{document.activeElement?.matches(`body, .list-tools button`)&&r.current?.focus()
},[a]),i===0?null:k(`section`,{ref:r,class:`bulk-results`,"aria-label":H(`results`),tabIndex:-1,children:[k(`div`,{class:`row`,children:[k(`b`,{class:`grow`,role:`status`,children:e.isRunning?H(`results.running`,{number:a.length+1,total:i}):H(`results.done`,{done:s.length,total:i})}),a.some(({isUndoable:e})=>e)?k(D,{small:!0,onClick:()=>e.undo(an).then(n),children:H(`undo`)}):e.isRunning&&k(D,{small:!0,onClick:t,children:H(`results.stop`)}),k(D,{bare:!0,small:!0,icon:o,iconLabel:H(`results.hide`),disabled:e.isRunning,onClick:()=>e.total.value=0})]}),k(`ul`,{children:[...l,...s.slice(0,lr)].map(({entry:{session:e,nick:t},isDone:n,text:r})=>k(`li`,{class:n?``:`failed`,children:[k(n?c:re,{}),k(`span`,{children:[k(`bdi`,{children:d(t,e)}),`: `,r]})]},e))})]})}
export{e as BulkBar};
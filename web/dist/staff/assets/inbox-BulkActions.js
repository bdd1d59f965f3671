import{$r as ee,Br as t,Cn as n,Dr as r,En as i,Fn as a,Ir as o,Mt as s,Nn as c,Ot as l,Pn as u,Rn as P,S,Vn as p,Xr as m,Yn as h,Zr as g,_,_r as v,at as y,b,cr as x,dr as f,ei,fr as te,ft as C,gn as ne,hr as w,m as re,pt as T,qn as E,qr as ie,rt,sr as D,ti as O,vt as k,w as oe,wn as se,wr as ce,xn as le,yn as A,yt as j}from"./shared.js";import{L as ue,d}from"./talk.js";import{F as de,H,M,N as et,R as tt,S as lt,V,Y,_ as L,g as ae,h as ct,i as at,r as R}from"./work.js";import{i as z,n as B,r as F,t as ot}from"./macros.js";import{Q as st,it,nt}from"./channels.js";var ut=50
,N=({session:e},t)=>({path:{session:e},body:{id:w(),...t}})
,dt=async e=>(await h(`POST /v1/sessions/{session}/pull`,N(e,e.agent?{from:e.agent}:{})),H(`done.taken`))
;async function U({session:e,status:t,agent:n,readable:r},i){if(!r||t===`follow_up`)return;let a=await p(`GET /v1/inbox/{session}`,{path:{session:e}})
;if((a.status===`active`||a.inbox&&a.agent)&&![n,i].includes(a.agent))throw new R(H(`failed.taken`,{name:o(le(a.agent??``))}));if(t===`parked`&&(a.status===`waiting`||a.status===`open`))throw new R(H(`failed.woken`))}
async function en(e,t,n){let r=n?{due:new Date(D.now()+n).toISOString()}:null
,i=e.status===`parked`?await cn(e):r
;if(!i)return!1;try{return await h(`POST /v1/sessions/{session}/park`,N(e,{...i,workbin:`agent:${t}`})),!0}catch(t){if(t instanceof f&&(t.code===`not_async`||e.inbox&&t.code===`no_target`))return!1;throw t}}
var tn=({target:e,label:t},n)=>async r=>{let i=o(t)
;await U(r);
let a=!r.inbox||r.status===`parked`
;return`agent`in e&&a&&await en(r,e.agent,n)?H(r.inbox?`done.assigned`:`done.moved`,{name:i}):(await h(`POST /v1/sessions/{session}/transfer`,N(r,e)),H(`agent`in e?r.inbox?`done.assigned`:`done.offered`:`done.transferred`,{name:i}))}
,nn=e=>async t=>(await h(`POST /v1/sessions/{session}/tags`,N(t,{add:[e]})),H(`done.tagged`,{name:P(e)}))
;async function rn(e,t){let{seq:n}=await K(e)
,r={path:{session:e.session},query:{from:Math.max(0,n-ut)}}
,{events:i}=await p(`GET /v1/sessions/{session}/events`,r)
;return(i.find(({at:e})=>Date.parse(e)>t)?.seq??n+1)-1}
async function W(e,t,n){await U(e);
let[r,i]=[!!e.inbox,e.seq||await rn(e,t)]
;return await h(`POST /v1/sessions/{session}/conclude`,N(e,{...n,after:i,...r&&{undoable:r}})),r}
var G=e=>async(t,n)=>{if(t.status===`follow_up`)return await h(`POST /v1/follow-ups/{session}/dismiss`,{path:{session:t.session}}),H(`done.dismissed`);if(await W(t,n,e?{disposition:e}:{}))return{text:H(`done.closed`)};let r=await K(t).catch(()=>null)
;return H(r?.state===`online`?`done.left`:`done.closed`)}
,an=async(e,t)=>e.status===`follow_up`?G(``)(e,t):await W(e,t,{spam:!0})?{text:H(`done.spam`)}:H(`done.spam`)
,on=async e=>{try{await h(`POST /v1/sessions/{session}/pull`,N(e,{}))
}catch(t){if(!(t instanceof f&&t.code===`already_closed`))throw t;let n={path:{session:e.session},header:{"Idempotency-Key":w()},body:{}}
,{session:r}=await h(`POST /v1/records/{session}/reopen`,n)
,i=e.agent?{agent:e.agent}:e.queue&&{queue:e.queue}
;i&&e.agent!==E.peek()?.agent&&await h(`POST /v1/sessions/{session}/transfer`,N({...e,session:r},i))
}return H(`done.undone`)}
,sn=e=>async({session:t,seq:n},r)=>e({...await p(`GET /v1/inbox/{session}`,{path:{session:t}}),seq:n},r)
,K=({session:e})=>p(`GET /v1/sessions/{session}`,{path:{session:e}})
;async function cn(e){let{seq:t}=await K(e)
,{parked:n}=await p(`GET /v1/records/{session}`,{path:{session:e.session}})
;return n&&Date.parse(n.due)>D.now()?{after:t,due:n.due,on_due:n.on_due}:null}
var ln=50
,q=`session.bulk.run`
,J=`session.bulk.typed`
,I=e=>`session.${e}.draft.bulk`
,X=({language:e=``})=>e.toLowerCase().replace(/[-_].*/,``)
,Z=({inbox:e,status:t})=>!!e&&(t===`open`||t===`parked`)
;async function Q({session:e},t){let{responses:n}=await h(`GET /v1/responses`,{query:{session:e,q:t,limit:ln}})
,r=n.find(e=>e.name===t)
;if(!r)throw new R(H(`failed.response`));return r}
async function un({session:e}){let t
;for(let n=0
,r=!0
;r;){let i=await h(`GET /v1/sessions/{session}/events`,{path:{session:e},query:{from:n}})
;for(let e
 of i.events)e.type===`created`&&(t=e.data?.[st]),e.type===`data`&&(t=e.removed?.includes(`staff.email_cc`)?``:e.set?.[`staff.email_cc`]??t);
[n,r]=[i.next,i.more]
}return nt(t).filter(it)}
async function dn(e,t,{name:n,text:r,content:i,file:a,effects:o}){let[s,c]=[F(o),se(e.channel??``)?.kind===`email`]
,l={text:M(r,i),after:e.seq,unless_answered:!0,...a&&{response:n},...c?{cc:await un(e)}:i&&{content:i},...et(s)}
,u=new FormData
;u.append(c?`email`:`message`,JSON.stringify(l));
let P={path:{session:e.session},header:{"Idempotency-Key":t},file:u}
,S=E.peek()?.token
;return await te(()=>x(`POST /v1/sessions/{session}/messages`,{...P,token:S})).catch(e=>{if(!(e instanceof f&&e.code===`message_id_reused`))throw e}),[(r||a)&&H(`done.replied`),...s.map(B)].filter(Boolean).join(` · `)}
async function er({id:e,plan:t},n,r){let{session:i,seq:a}=n
,o=`${e}-${i}`
;if(!Z(n))throw new R(H([`closed`,`follow_up`].includes(n.status)?`failed.ended`:`failed.live`));return`response`in t?dn(n,o,await Q(n,t.response)):`texts`in t?dn(n,o,{name:``,text:t.texts[X(n)]??``}):(await te(()=>U(n,r)),await h(`POST /v1/sessions/{session}/park`,{path:{session:i},body:{id:o,after:a,due:t.due}}),H(`done.snoozed`,{due:ce(t.due)}))}
async function tr(e,t,n){let{agent:r,bulk:i,tab:a}=e
,o=()=>E.peek()?.agent===r
,s=async e=>{let n=await er(t,e,r).then(e=>({isDone:!0,text:e}),e=>({isDone:!1,text:at(e)}))
;return o()?a.get(I(e.session))&&a.set(I(e.session),{entry:e,result:n}):i.stop(),n}
;await i.run(n.map(({entry:e})=>e),async e=>{let{isDone:t,text:r}=n.find(t=>t.entry.session===e.session)?.result??await s(e)
;if(!t)throw new R(r);return r}),o()&&(rr(e),`texts`in t.plan&&i.selected.peek().length===0&&a.remove(J))
}
async function nr(e){let t=e.tab.get(q)
;if(!t||e.bulk.isRunning)return!1;let n=t.sessions.flatMap(t=>e.tab.get(I(t))??[])
;return e.bulk.restore(n.map(({entry:e})=>e)),await tr(e,t,n),!0}
function rr({tab:e}){for(let t
 of e.get(q)?.sessions??[])e.remove(I(t));
e.remove(q)
}
function ir(e){let t=e.filter(Z)
,[n,r]=[e.length-t.length,t.length-200]
,i=[n>0&&H(`run.others`,{count:n}),r>0&&H(`run.excess`,{max:200,count:r})]
,a=e.filter(e=>!Z(e))
;return[t.slice(0,200),i.filter(Boolean).join(` `),a.slice(0,200)]}
var $=({language:e,count:t})=>H(`reply.audience`,{language:e?r(e):H(`reply.unknown`),count:t})
;function ar({entries:e,tab:n,onStart:r,onClose:i}){let[o,s,c]=ir(e)
,l=function(e){let t=new Map
;for(let n
 of e){let e=X(n)
,{first:r=n,count:i=0}=t.get(e)??{}
;t.set(e,{language:e,first:r,count:i+1})
}return[...t.values()].sort((e,t)=>t.count-e.count)}(o)
,P=[...new Set(o.map(({service:e})=>a(e)))].sort()
,S=t(``)
,{value:p}=S
,m=t(n.get(`session.bulk.typed`)??{})
,h=e=>e&&m.value[e.language]?.trim()||``
,g=y(async()=>p?Promise.all(l.map(({first:e})=>Q(e,p))).catch(at):null,p).data.value
,_=Array.isArray(g)?g:null
,v=F(_?.[0]?.effects)
,b=v.find(e=>o.every(({service:t})=>ot(e,u(t)?.unit??``)))
,x=Object.fromEntries(l.map(e=>[e.language,h(e)||h(l[0])]))
;return A(C,{title:H(`reply.title`,{count:o.length}),action:H(`reply.send`,{count:o.length}),disabled:p?!_||!!b:!h(l[0]),error:typeof g==`string`?g:b?z(`macro.impossible`,{step:B(b)}):``,onSubmit:()=>r([...o,...c],p?{response:p}:{texts:x}),onClose:i,children:[A(`div`,{class:`bulk-reply`,children:[A(or,{session:l[0]?.first.session??``,chosen:p,onChoose:e=>S.value=e}),A(`div`,{class:`audiences`,children:[l.map((e,t)=>p?A(sr,{audience:e,response:_?.[t],isOnly:l.length===1},e.language):A(j,{label:$(e),lines:t===0?4:2,dir:`auto`,autofocus:t===0,placeholder:t===0?``:H(`reply.same`),value:m.value[e.language]??``,onInput:({currentTarget:t})=>{m.value={...m.value,[e.language]:t.value},n.set(J,m.value)
}},e.language)),v.length>0&&A(`p`,{children:`${z(`macro.also`)} ${v.map(B).join(` · `)}`})]})]}),P.length>1&&A(`p`,{children:H(`reply.services`,{services:P.join(`, `)})}),s&&A(`p`,{class:`soft`,children:s})]})}
function or({session:e,chosen:n,onChoose:r}){let i=t(``)
,{data:a,problem:o}=y(()=>p(`GET /v1/responses`,{query:{session:e,q:i.peek()}}),``,i.value)
,s=a.value?.responses
;return A(`fieldset`,{class:`options`,children:[A(`legend`,{class:`unseen`,children:H(`reply.what`)}),A(T,{name:`response`,value:``,checked:!n,onSelect:()=>r(``),children:H(`reply.typed`)}),A(`input`,{class:`field`,type:`search`,"aria-label":H(`reply.find`),placeholder:H(`reply.find`),onInput:({currentTarget:e})=>i.value=e.value,onKeyDown:e=>e.key===`Enter`&&e.preventDefault()}),A(`div`,{class:`scrolls`,children:[s?.map(({name:e})=>A(T,{name:`response`,value:e,checked:e===n,onSelect:()=>r(e),children:v(e)},e)),s?.length===0&&A(`p`,{class:`soft`,children:Y(`responses.none`)}),o.value&&A(`p`,{class:`soft`,children:rt(o.value)})]})]})}
function sr({audience:e,response:t,isOnly:n}){if(!t||!(t.text||t.file))return null;let{text:r,content:i,file:a,language:s}=t
,c=!!e.language&&!!s&&X(t)!==e.language
,l=!n&&!(e.language&&s)
,u=c?H(`reply.untranslated`):l&&H(`reply.default`)
;return A(`div`,{role:`group`,"aria-label":$(e),children:[A(`p`,{children:[A(`b`,{children:$(e)}),` `,u&&A(`span`,{class:`chip untranslated`,children:u})]}),A(`p`,{class:`small-text soft`,children:Y(`responses.seen`,{name:o(d(e.first.nick,e.first.session))})}),A(`div`,{class:`sample`,lang:s,children:[A(ue,{text:M(r,i),markdown:!0}),a&&A(de,{name:a})]})]})}
function cr({entries:e,onStart:n,onClose:r}){let[i,a,o]=ir(e)
,s=ie(()=>D.now(),[])
,c=ae(s)
,l=t(L(c[0]??s))
;return A(C,{title:H(`snooze.title`,{count:i.length}),action:Y(`park.go`),onSubmit:()=>n([...i,...o],{due:new Date(l.value).toISOString()}),onClose:r,children:[A(j,{label:Y(`park.hint`),type:`datetime-local`,required:!0,min:L(s+6e4),max:L(s+ct),value:l.value,onInput:({currentTarget:e})=>l.value=e.value}),A(`div`,{class:`row presets`,children:c.map((e,t)=>A(k,{small:!0,onClick:()=>l.value=L(e),children:ce(e,s)},t))}),a&&A(`p`,{class:`soft`,children:a})]})}
var lr=[1,4,24]
,ur=100
,dr=36e5
;function e({desk:e}){let{bulk:n}=e
,{value:r}=e.lists.listed
,a=new Set(n.selected.value)
,o=r.filter(({session:e})=>a.has(e))
;g(()=>{!n.isRunning&&o.length<n.selected.peek().length&&(n.selected.value=o.map(({session:e})=>e))
},[r,n.isRunning]);
let c=i.value!==null
;ei(()=>void(c&&nr(e).then(t=>t&&e.lists.refresh())),[c]);
let l=t(!1)
,u=async()=>{l.value=!0,await e.lists.readRest(),await new Promise(e=>setTimeout(e));
let t=V.value===`mine`&&!lt(b.value)
,r=e.lists.listed.value.map(({session:e})=>e).filter(n=>t||!e.isActive(n))
;n.selected.value.length>0&&n.select(r,!0),l.value=!1
}
,[P,S]=ee(null)
,p=async t=>{S(null),await n.run(P?.entries??o,V.peek()===`all`?sn(t):t),e.lists.refresh()
}
;return A(O,{children:[o.length>0&&A(`div`,{class:`list-tools`,children:[A(`div`,{class:`row`,children:[A(`b`,{class:`grow`,children:H(`selected`,{count:o.length})}),A(k,{bare:!0,small:!0,onClick:u,children:H(`select.all`)}),A(k,{bare:!0,small:!0,icon:s,iconLabel:H(`select.none`),onClick:()=>n.clear()})]}),A(ti,{entries:o,isBusy:n.isRunning||l.value,onRun:p,onOpen:e=>S({Dialog:e,entries:o})})]}),P&&A(P.Dialog,{entries:P.entries,tab:e.tab,onRun:p,onStart:async(t,n)=>{S(null),await function(e,t,n){let r=t.map(t=>({entry:e.bulk.asSelected(t)}))
,i={id:w().slice(0,16),plan:n,sessions:t.map(({session:e})=>e)}
;for(let t
 of r)e.tab.set(I(t.entry.session),t);
return e.tab.set(q,i),tr(e,i,r)}(e,t,n),e.lists.refresh()
},onClose:()=>S(null)}),A(ai,{bulk:n,onStop:()=>{n.stop(),rr(e)
},onChange:()=>e.lists.refresh()})]})}
function ti({entries:e,isBusy:t,onRun:r,onOpen:i}){let a=!t&&e.some(({status:e})=>e!==`closed`)
,o=!t&&e.some(({status:e})=>e!==`closed`&&e!==`follow_up`)
;return A(`div`,{class:`row`,role:`group`,"aria-label":H(`actions`),children:[e.some(Z)&&A(O,{children:[A(k,{small:!0,primary:!0,disabled:t,onClick:()=>i(ar),children:H(`reply`)}),A(k,{small:!0,disabled:t,onClick:()=>i(cr),children:Y(`park.go`)})]}),A(k,{small:!0,disabled:!o,onClick:()=>r(dt),children:H(`take`)}),A(k,{small:!0,disabled:!o,onClick:()=>i(ni),children:H(`assign`)}),n().length>0&&A(k,{small:!0,disabled:!o,onClick:()=>i(ri),children:H(`tag`)}),A(k,{small:!0,disabled:!a,onClick:()=>i(ii),children:H(`close`)}),e.every(({inbox:e})=>e)&&A(k,{small:!0,disabled:!a,onClick:()=>r(an),children:H(`spam`)})]})}
function ni({entries:e,onRun:n,onClose:r}){let a=t(``)
,o=_(a.value)
,s=tt(i.value)
,c=oe(s,a.value)
,l=i.value?.agents.find(e=>c&&`agent`in c.target&&e.agent===c.target.agent)
,u=e.filter(({inbox:e})=>!e)
,P=u.filter(({status:e})=>e!==`parked`).length
,p=t(0)
,m=l&&P>0?p.value:0
,h=l?re(l):``
;return A(C,{title:H(`assign.title`,{count:e.length}),action:H(`assign`),disabled:!c,onSubmit:()=>c&&n(tn(c,m*dr)),onClose:r,children:[A(S,{name:`target`,label:Y(`transfer.to`),empty:o,choices:s,text:a.value,onText:e=>a.value=e}),l&&P>0&&A(j,{label:H(`assign.how`),value:String(m),choices:[0,...lr].map(e=>({value:String(e),label:H(e?`assign.keep`:`assign.offer`,{count:e})})),onChange:({currentTarget:e})=>p.value=Number(e.value)}),m>0&&A(`p`,{class:`soft`,children:H(`assign.kept`)}),l&&P<u.length&&A(`p`,{class:`soft`,children:H(`assign.hint`)}),A(`p`,{class:`availability`,role:`status`,children:h||u.length>0&&(!l||P>0&&m===0)&&c?.warning})]})}
function ri({entries:e,onRun:t,onClose:r}){return A(C,{title:H(`tag.title`,{count:e.length}),action:Y(`tags.add`),onSubmit:e=>t(nn(String(e.get(`tag`)))),onClose:r,children:A(j,{name:`tag`,label:H(`tag.name`),choices:n().map(e=>({value:e,label:P(e)}))})})}
function ii({entries:e,onRun:t,onClose:n}){let r=e.filter(({status:e})=>e!==`follow_up`).map(({service:e})=>u(e)?.dispositions??[])
,i=[...new Set(r.flat())].filter(e=>r.every(t=>t.length===0||t.includes(e)))
;return A(C,{title:H(`close.title`,{count:e.length}),action:H(`close`),onSubmit:e=>t(G(String(e.get(`disposition`)??``))),onClose:n,children:[A(`p`,{children:H(`close.hint`)}),i.length>0&&A(j,{name:`disposition`,label:Y(`finish.result`),emptyLabel:H(`close.none`),choices:i.map(e=>({value:e,label:c(e)}))})]})}
function ai({bulk:e,onStop:t,onChange:n}){let r=m(null)
,[i,a]=[e.total.value,e.results.value]
,[o,c]=[a.filter(({isDone:e})=>e),a.filter(({isDone:e})=>!e)]
;return g(()=>{document.activeElement?.matches(`body, .list-tools button`)&&r.current?.focus()
},[a]),i===0?null:A(`section`,{ref:r,class:`bulk-results`,"aria-label":H(`results`),tabIndex:-1,children:[A(`div`,{class:`row`,children:[A(`b`,{class:`grow`,role:`status`,children:e.isRunning?H(`results.running`,{number:a.length+1,total:i}):H(`results.done`,{done:o.length,total:i})}),a.some(({isUndoable:e})=>e)?A(k,{small:!0,onClick:()=>e.undo(on).then(n),children:H(`undo`)}):e.isRunning&&A(k,{small:!0,onClick:t,children:H(`results.stop`)}),A(k,{bare:!0,small:!0,icon:s,iconLabel:H(`results.hide`),disabled:e.isRunning,onClick:()=>e.total.value=0})]}),A(`ul`,{children:[...c,...o.slice(0,ur)].map(({entry:{session:e,nick:t},isDone:n,text:r})=>A(`li`,{class:n?``:`failed`,children:[A(n?l:ne,{}),A(`span`,{children:[A(`bdi`,{children:d(t,e)}),`: `,r]})]},e))})]})}
export{e as BulkBar};
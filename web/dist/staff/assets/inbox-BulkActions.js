import{$r as ai,Br as t,Cn as n,Dr as r,En as i,Fn as a,Ir as o,Lr as s,Mt as c,Nn as l,Ot as u,Pn as d,Rn as f,S,Vn as m,Xr as h,Yn as g,Zr as v,_,_r as y,at,b,cr,dr as x,ei,fr as p,ft as j,gn as re,hr as w,m as ie,pt as T,qn as E,qr as ae,rt,sr as D,ti,vt as O,w as ce,wn as le,wr as ue,xn as de,yn as k,yt as A}from"./shared.js";import{L as et,d as tt}from"./talk.js";import{C,H,I as dt,N,P as oe,S as ut,U,X,_ as I,g as ee,h as ot,i as L,r as R,z as st}from"./work.js";import{i as z,n as B,r as V,t as ct}from"./macros.js";import{Q as lt,it,nt}from"./channels.js";var en=50
,M=({session:e},t)=>({path:{session:e},body:{id:w(),...t}})
,P=async e=>(await g(`POST /v1/sessions/{session}/pull`,M(e,e.agent?{from:e.agent}:{})),U(`done.taken`))
;async function W({session:e,status:t,agent:n,readable:r},i){if(!r||t===`follow_up`)return;let a=await m(`GET /v1/inbox/{session}`,{path:{session:e}})
;if((a.status===`active`||a.inbox&&a.agent)&&![n,i].includes(a.agent))throw new R(U(`failed.taken`,{name:o(de(a.agent??``))}));if(t===`parked`&&(a.status===`waiting`||a.status===`open`))throw new R(U(`failed.woken`))}
async function tn(e,t,n){let r=n?{due:new Date(D.now()+n).toISOString()}:null
,i=e.status===`parked`?await un(e):r
;if(!i)return!1;try{return await g(`POST /v1/sessions/{session}/park`,M(e,{...i,workbin:`agent:${t}`})),!0}catch(t){if(t instanceof x&&(t.code===`not_async`||e.inbox&&t.code===`no_target`))return!1;throw t}}
var nn=({target:e,label:t},n)=>async r=>{let i=o(t)
;await W(r);
let a=!r.inbox||r.status===`parked`
;return`agent`in e&&a&&await tn(r,e.agent,n)?U(r.inbox?`done.assigned`:`done.moved`,{name:i}):(await g(`POST /v1/sessions/{session}/transfer`,M(r,e)),U(`agent`in e?r.inbox?`done.assigned`:`done.offered`:`done.transferred`,{name:i}))}
,rn=e=>async t=>(await g(`POST /v1/sessions/{session}/tags`,M(t,{add:[e]})),U(`done.tagged`,{name:f(e)}))
;async function an(e,t){let{seq:n}=await q(e)
,r={path:{session:e.session},query:{from:Math.max(0,n-en)}}
,{events:i}=await m(`GET /v1/sessions/{session}/events`,r)
;return(i.find(({at:e})=>Date.parse(e)>t)?.seq??n+1)-1}
async function G(e,t,n){await W(e);
let[r,i]=[!!e.inbox,e.seq||await an(e,t)]
;return await g(`POST /v1/sessions/{session}/conclude`,M(e,{...n,after:i,...r&&{undoable:r}})),r}
var K=e=>async(t,n)=>{if(t.status===`follow_up`)return await g(`POST /v1/follow-ups/{session}/dismiss`,{path:{session:t.session}}),U(`done.dismissed`);if(await G(t,n,e?{disposition:e}:{}))return{text:U(`done.closed`)};let r=await q(t).catch(()=>null)
;return U(r?.state===`online`?`done.left`:`done.closed`)}
,on=async(e,t)=>e.status===`follow_up`?K(``)(e,t):await G(e,t,{spam:!0})?{text:U(`done.spam`)}:U(`done.spam`)
,sn=async e=>{try{await g(`POST /v1/sessions/{session}/pull`,M(e,{}))
}catch(t){if(!(t instanceof x&&t.code===`already_closed`))throw t;let n={path:{session:e.session},header:{"Idempotency-Key":w()},body:{}}
,{session:r}=await g(`POST /v1/records/{session}/reopen`,n)
,i=e.agent?{agent:e.agent}:e.queue&&{queue:e.queue}
;i&&e.agent!==E.peek()?.agent&&await g(`POST /v1/sessions/{session}/transfer`,M({...e,session:r},i))
}return U(`done.undone`)}
,cn=async e=>{let{session:t,agent:n,queue:r}=e
,i=await m(`GET /v1/inbox/{session}`,{path:{session:t}})
,a=n?n!==E.peek()?.agent&&{agent:n}:r&&{queue:r}
;if(i.status!==`parked`)throw new R(U(`failed.woken`));return a?await g(`POST /v1/sessions/{session}/transfer`,M(e,a)):await P(i,0),U(`done.undone`)}
,ln=e=>async({session:t,seq:n},r)=>e({...await m(`GET /v1/inbox/{session}`,{path:{session:t}}),seq:n},r)
,q=({session:e})=>m(`GET /v1/sessions/{session}`,{path:{session:e}})
;async function un(e){let{seq:t}=await q(e)
,{parked:n}=await m(`GET /v1/records/{session}`,{path:{session:e.session}})
;return n&&Date.parse(n.due)>D.now()?{after:t,due:n.due,on_due:n.on_due}:null}
var dn=50
,J=`session.bulk.run`
,er=`session.bulk.typed`
,Y=e=>`session.${e}.draft.bulk`
,F=({language:e=``})=>e.toLowerCase().replace(/[-_].*/,``)
,Z=({inbox:e,status:t})=>!!e&&(t===`open`||t===`parked`)
,Q=e=>Z(e)||C(e)
;async function tr({session:e},t){let{responses:n}=await g(`GET /v1/responses`,{query:{session:e,q:t,limit:dn}})
,r=n.find(e=>e.name===t)
;if(!r)throw new R(U(`failed.response`));return r}
async function nr({session:e}){let t
;for(let n=0
,r=!0
;r;){let i=await g(`GET /v1/sessions/{session}/events`,{path:{session:e},query:{from:n}})
;for(let e
 of i.events)e.type===`created`&&(t=e.data?.[lt]),e.type===`data`&&(t=e.removed?.includes(`staff.email_cc`)?``:e.set?.[`staff.email_cc`]??t);
[n,r]=[i.next,i.more]
}return nt(t).filter(it)}
async function rr(e,t,{name:n,text:r,content:i,file:a,effects:o}){let s=V(o).filter(({kind:t})=>e.inbox||t===`add`||t===`remove`)
;if(!r&&!a&&s.length===0)throw new R(U(`failed.live`));let c=le(e.channel??``)?.kind===`email`
,l={text:N(r,i),after:e.seq,unless_answered:!0,bulk:!0,...a&&{response:n},...c?{cc:await nr(e)}:i&&{content:i},...oe(s)}
,u=new FormData
;u.append(c?`email`:`message`,JSON.stringify(l));
let d={path:{session:e.session},header:{"Idempotency-Key":t},file:u}
,f=E.peek()?.token
;return await p(()=>cr(`POST /v1/sessions/{session}/messages`,{...d,token:f})).catch(e=>{if(!(e instanceof x&&e.code===`message_id_reused`))throw e}),[(r||a)&&U(`done.replied`),...s.map(B)].filter(Boolean).join(` · `)}
async function ir({id:e,plan:t},n,r){let{session:i,seq:a}=n
,o=`${e}-${i}`
;if(!(`due`in t?Z:Q)(n))throw new R(U([`closed`,`follow_up`].includes(n.status)?`failed.ended`:`failed.live`));return`response`in t?rr(n,o,await tr(n,t.response)):`texts`in t?rr(n,o,{name:``,text:t.texts[F(n)]??``}):(await p(()=>W(n,r)),await g(`POST /v1/sessions/{session}/park`,{path:{session:i},body:{id:o,after:a,due:t.due}}),U(`done.snoozed`,{due:ue(t.due)}))}
async function ar(e,t,n){let{agent:r,bulk:i,tab:a}=e
,o=()=>E.peek()?.agent===r
,s=async e=>{let n=await ir(t,e,r).then(e=>({isDone:!0,text:e}),e=>({isDone:!1,text:L(e)}))
;return o()?a.get(Y(e.session))&&a.set(Y(e.session),{entry:e,result:n}):i.stop(),n}
;await i.run(n.map(({entry:e})=>e),async e=>{let{isDone:r,text:i}=n.find(t=>t.entry.session===e.session)?.result??await s(e)
;if(!r)throw new R(i);return`due`in t.plan&&e.status===`open`?{text:i,undo:cn}:i}),o()&&(sr(e),`texts`in t.plan&&i.selected.peek().length===0&&a.remove(er))
}
async function or(e){let t=e.tab.get(J)
;if(!t||e.bulk.isRunning)return!1;let n=t.sessions.flatMap(t=>e.tab.get(Y(t))??[])
;return e.bulk.restore(n.map(({entry:e})=>e)),await ar(e,t,n),!0}
function sr({tab:e}){for(let t
 of e.get(J)?.sessions??[])e.remove(Y(t));
e.remove(J)
}
function te(e,t){let n=e.filter(t)
,[r,i]=[e.length-n.length,n.length-200]
,a=[r>0&&U(`run.others`,{count:r}),i>0&&U(`run.excess`,{max:200,count:i})]
,o=e.filter(e=>!t(e))
;return[n.slice(0,200),a.filter(Boolean).join(` `),o.slice(0,200)]}
var $=({language:e,count:t})=>U(`reply.audience`,{language:e?r(e):U(`reply.unknown`),count:t})
;function lr({entries:e,tab:n,onStart:r,onClose:i}){let[o,s,c]=te(e,Q)
,l=function(e){let t=new Map
;for(let n
 of e){let e=F(n)
,{first:r=n,count:i=0}=t.get(e)??{}
;t.set(e,{language:e,first:r,count:i+1})
}return[...t.values()].sort((e,t)=>t.count-e.count)}(o)
,u=[...new Set(o.map(({service:e})=>a(e)))].sort()
,f=t(``)
,{value:S}=f
,m=t(n.get(`session.bulk.typed`)??{})
,h=at(async()=>S?Promise.all(l.map(({first:e})=>tr(e,S))).catch(L):null,S).data.value
,g=Array.isArray(h)?h:null
,v=V(g?.[0]?.effects)
,_=v.find(e=>o.every(({service:t})=>ct(e,d(t)?.unit??``)))
,y=Object.fromEntries(l.map(e=>[e.language,m.value[e.language]?.trim()??``]))
,b=o.filter(e=>S||y[F(e)])
;return k(j,{title:U(`reply.title`,{count:o.length}),action:U(`reply.send`,{count:b.length||o.length}),disabled:S?!g||!!_:b.length===0,error:typeof h==`string`?h:_?z(`macro.impossible`,{step:B(_)}):``,onSubmit:()=>r([...b,...c],S?{response:S}:{texts:y}),onClose:i,children:[k(`div`,{class:`bulk-reply`,children:[k(ur,{session:l[0]?.first.session??``,chosen:S,onChoose:e=>f.value=e}),k(`div`,{class:`audiences`,children:[l.map((e,t)=>S?k(dr,{audience:e,response:g?.[t],isOnly:l.length===1},e.language):k(A,{label:$(e),lines:t===0?4:2,dir:`auto`,autofocus:t===0,placeholder:l.length>1?U(`reply.empty`):``,value:m.value[e.language]??``,onInput:({currentTarget:t})=>{m.value={...m.value,[e.language]:t.value},n.set(er,m.value)
}},e.language)),v.length>0&&k(`p`,{children:`${z(`macro.also`)} ${v.map(B).join(` · `)}`})]})]}),u.length>1&&k(`p`,{children:U(`reply.services`,{services:u.join(`, `)})}),s&&k(`p`,{class:`soft`,children:s})]})}
function ur({session:e,chosen:n,onChoose:r}){let i=t(``)
,{data:a,problem:o}=at(()=>m(`GET /v1/responses`,{query:{session:e,q:i.peek()}}),``,i.value)
,s=a.value?.responses
;return k(`fieldset`,{class:`options`,children:[k(`legend`,{class:`unseen`,children:U(`reply.what`)}),k(T,{name:`response`,value:``,checked:!n,onSelect:()=>r(``),children:U(`reply.typed`)}),k(`input`,{class:`field`,type:`search`,"aria-label":U(`reply.find`),placeholder:U(`reply.find`),onInput:({currentTarget:e})=>i.value=e.value,onKeyDown:e=>e.key===`Enter`&&e.preventDefault()}),k(`div`,{class:`scrolls`,children:[s?.map(({name:e})=>k(T,{name:`response`,value:e,checked:e===n,onSelect:()=>r(e),children:y(e)},e)),s?.length===0&&k(`p`,{class:`soft`,children:X(`responses.none`)}),o.value&&k(`p`,{class:`soft`,children:rt(o.value)})]})]})}
function dr({audience:e,response:t,isOnly:n}){if(!t||!(t.text||t.file))return null;let{text:r,content:i,file:a,language:c}=t
,l=!!e.language&&!!c&&F(t)!==e.language
,u=e.language===F({language:s.value})
,d=!n&&!u&&!(e.language&&c)
,f=l?U(`reply.untranslated`):d&&U(`reply.default`)
;return k(`div`,{role:`group`,"aria-label":$(e),children:[k(`p`,{children:[k(`b`,{children:$(e)}),` `,f&&k(`span`,{class:`chip untranslated`,children:f})]}),k(`p`,{class:`small-text soft`,children:X(`responses.seen`,{name:o(tt(e.first.nick,e.first.session))})}),k(`div`,{class:`sample`,lang:c,children:[k(et,{text:N(r,i),markdown:!0}),a&&k(dt,{name:a})]})]})}
function ne({entries:e,onStart:n,onClose:r}){let[i,a,o]=te(e,Z)
,s=ae(()=>D.now(),[])
,c=ee(s)
,l=t(I(c[0]??s))
;return k(j,{title:U(`snooze.title`,{count:i.length}),action:X(`park.go`),onSubmit:()=>n([...i,...o],{due:new Date(l.value).toISOString()}),onClose:r,children:[k(A,{label:X(`park.hint`),type:`datetime-local`,required:!0,min:I(s+6e4),max:I(s+ot),value:l.value,onInput:({currentTarget:e})=>l.value=e.value}),k(`div`,{class:`row presets`,children:c.map((e,t)=>k(O,{small:!0,onClick:()=>l.value=I(e),children:ue(e,s)},t))}),a&&k(`p`,{class:`soft`,children:a})]})}
var se=[1,4,24]
,ni=100
,ri=36e5
,ii=async e=>C(e)&&!e.seq?m(`GET /v1/inbox/{session}`,{path:{session:e.session}}).catch(()=>e):e
;function e({desk:e}){let{bulk:n}=e
,{value:r}=e.lists.listed
,a=new Set(n.selected.value)
,o=r.filter(({session:e})=>a.has(e))
;v(()=>{!n.isRunning&&o.length<n.selected.peek().length&&(n.selected.value=o.map(({session:e})=>e))
},[r,n.isRunning]);
let s=i.value!==null
;ei(()=>void(s&&or(e).then(t=>t&&e.lists.refresh())),[s]);
let l=t(!1)
,u=async()=>{l.value=!0,await e.lists.readRest(),await new Promise(e=>setTimeout(e));
let t=H.value===`mine`&&!ut(b.value)
,r=e.lists.listed.value.map(({session:e})=>e).filter(n=>t||!e.isActive(n))
;n.selected.value.length>0&&n.select(r,!0),l.value=!1
}
,[d,f]=ai(null)
,S=async t=>{f(null),await n.run(d?.entries??o,H.peek()===`all`?ln(t):t),e.lists.refresh()
}
;return k(ti,{children:[o.length>0&&k(`div`,{class:`list-tools`,children:[k(`div`,{class:`row`,children:[k(`b`,{class:`grow`,children:U(`selected`,{count:o.length})}),k(O,{bare:!0,small:!0,onClick:u,children:U(`select.all`)}),k(O,{bare:!0,small:!0,icon:c,iconLabel:U(`select.none`),onClick:()=>n.clear()})]}),k(oi,{entries:o,isBusy:n.isRunning||l.value,onRun:S,onOpen:async e=>f({Dialog:e,entries:e===lr?await Promise.all(o.map(ii)):o})})]}),d&&k(d.Dialog,{entries:d.entries,tab:e.tab,onRun:S,onStart:async(t,n)=>{f(null),await function(e,t,n){let r=t.map(t=>({entry:e.bulk.asSelected(t)}))
,i={id:w().slice(0,16),plan:n,sessions:t.map(({session:e})=>e)}
;for(let t
 of r)e.tab.set(Y(t.entry.session),t);
return e.tab.set(J,i),ar(e,i,r)}(e,t,n),e.lists.refresh()
},onClose:()=>f(null)}),k(ui,{bulk:n,onStop:()=>{n.stop(),sr(e)
},onChange:()=>e.lists.refresh()})]})}
function oi({entries:e,isBusy:t,onRun:r,onOpen:i}){let a=!t&&e.some(({status:e})=>e!==`closed`)
,o=!t&&e.some(({status:e})=>e!==`closed`&&e!==`follow_up`)
;return k(`div`,{class:`row`,role:`group`,"aria-label":U(`actions`),children:[e.some(Q)&&k(O,{small:!0,primary:!0,disabled:t,onClick:()=>i(lr),children:U(`reply`)}),e.some(Z)&&k(O,{small:!0,disabled:t,onClick:()=>i(ne),children:X(`park.go`)}),k(O,{small:!0,disabled:!o,onClick:()=>r(P),children:U(`take`)}),k(O,{small:!0,disabled:!o,onClick:()=>i(si),children:U(`assign`)}),n().length>0&&k(O,{small:!0,disabled:!o,onClick:()=>i(ci),children:U(`tag`)}),k(O,{small:!0,disabled:!a,onClick:()=>i(li),children:U(`close`)}),e.every(({inbox:e})=>e)&&k(O,{small:!0,disabled:!a,onClick:()=>r(on),children:U(`spam`)})]})}
function si({entries:e,onRun:n,onClose:r}){let a=t(``)
,o=_(a.value)
,s=st(i.value)
,c=ce(s,a.value)
,l=i.value?.agents.find(e=>c&&`agent`in c.target&&e.agent===c.target.agent)
,u=e.filter(({inbox:e})=>!e)
,d=u.filter(({status:e})=>e!==`parked`).length
,f=t(0)
,m=l&&d>0?f.value:0
,h=l?ie(l):``
;return k(j,{title:U(`assign.title`,{count:e.length}),action:U(`assign`),disabled:!c,onSubmit:()=>c&&n(nn(c,m*ri)),onClose:r,children:[k(S,{name:`target`,label:X(`transfer.to`),empty:o,choices:s,text:a.value,onText:e=>a.value=e}),l&&d>0&&k(A,{label:U(`assign.how`),value:String(m),choices:[0,...se].map(e=>({value:String(e),label:U(e?`assign.keep`:`assign.offer`,{count:e})})),onChange:({currentTarget:e})=>f.value=Number(e.value)}),m>0&&k(`p`,{class:`soft`,children:U(`assign.kept`)}),l&&d<u.length&&k(`p`,{class:`soft`,children:U(`assign.hint`)}),k(`p`,{class:`availability`,role:`status`,children:h||u.length>0&&(!l||d>0&&m===0)&&c?.warning})]})}
function ci({entries:e,onRun:t,onClose:r}){return k(j,{title:U(`tag.title`,{count:e.length}),action:X(`tags.add`),onSubmit:e=>t(rn(String(e.get(`tag`)))),onClose:r,children:k(A,{name:`tag`,label:U(`tag.name`),choices:n().map(e=>({value:e,label:f(e)}))})})}
function li({entries:e,onRun:t,onClose:n}){let r=e.filter(({status:e})=>e!==`follow_up`).map(({service:e})=>d(e)?.dispositions??[])
,i=[...new Set(r.flat())].filter(e=>r.every(t=>t.length===0||t.includes(e)))
;return k(j,{title:U(`close.title`,{count:e.length}),action:U(`close`),onSubmit:e=>t(K(String(e.get(`disposition`)??``))),onClose:n,children:[k(`p`,{children:U(`close.hint`)}),i.length>0&&k(A,{name:`disposition`,label:X(`finish.result`),emptyLabel:U(`close.none`),choices:i.map(e=>({value:e,label:l(e)}))})]})}
function ui({bulk:e,onStop:t,onChange:n}){let r=h(null)
,[i,a]=[e.total.value,e.results.value]
,[o,s]=[a.filter(({isDone:e})=>e),a.filter(({isDone:e})=>!e)]
;return v(()=>{document.activeElement?.matches(`body, .list-tools button`)&&r.current?.focus()
},[a]),i===0?null:k(`section`,{ref:r,class:`bulk-results`,"aria-label":U(`results`),tabIndex:-1,children:[k(`div`,{class:`row`,children:[k(`b`,{class:`grow`,role:`status`,children:e.isRunning?U(`results.running`,{number:a.length+1,total:i}):U(`results.done`,{done:o.length,total:i})}),a.some(({isUndoable:e})=>e)?k(O,{small:!0,onClick:()=>e.undo(sn).then(n),children:U(`undo`)}):e.isRunning&&k(O,{small:!0,onClick:t,children:U(`results.stop`)}),k(O,{bare:!0,small:!0,icon:c,iconLabel:U(`results.hide`),disabled:e.isRunning,onClick:()=>e.total.value=0})]}),k(`ul`,{children:[...s,...o.slice(0,ni)].map(({entry:{session:e,nick:t},isDone:n,text:r})=>k(`li`,{class:n?``:`failed`,children:[k(n?u:re,{}),k(`span`,{children:[k(`bdi`,{children:tt(t,e)}),`: `,r]})]},e))})]})}
export{e as BulkBar};
import{$r as li,Br as t,Cn as n,Dr as r,En as i,Fn as a,Ir as o,Lr as s,Mt as c,Nn as l,Ot as u,Pn as M,Rn as f,S,Vn as m,Xr as h,Yn as g,Zr as L,_,_r as y,at as x,b,cr as p,dr as C,ei,fr as te,ft as R,gn as ne,hr as T,m as re,pt as E,qn as D,qr as ie,rt,sr as O,ti,vt as k,w as se,wn as ce,wr as le,xn as ue,yn as A,yt as j}from"./shared.js";import{L as de,d}from"./talk.js";import{B as et,C as tt,F as dt,L as ae,P as ut,U,W,Z,_ as at,g as ot,i as st,r as I,s as ct,v,w}from"./work.js";import{Q as lt,it,nt,t as en}from"./channels.js";import{i as tn,n as z,r as nn,t as rn}from"./macros.js";var an=50
,B=({session:e},t)=>({path:{session:e},body:{id:T(),...t}})
,on=async e=>(await g(`POST /v1/sessions/{session}/pull`,B(e,e.agent?{from:e.agent}:{})),W(`done.taken`))
;async function V({session:e,status:t,agent:n,readable:r},i){if(!r||t===`follow_up`)return;let a=await m(`GET /v1/inbox/{session}`,{path:{session:e}})
;if((a.status===`active`||a.inbox&&a.agent)&&![n,i].includes(a.agent))throw new I(W(`failed.taken`,{name:o(ue(a.agent??``))}));if(t===`parked`&&(a.status===`waiting`||a.status===`open`))throw new I(W(`failed.woken`))}
async function sn(e,t,n){let r=n?{due:new Date(O.now()+n).toISOString()}:null
,i=e.status===`parked`?await nr(e):r
;if(!i)return!1;try{return await g(`POST /v1/sessions/{session}/park`,B(e,{...i,workbin:`agent:${t}`})),!0}catch(t){if(t instanceof C&&(t.code===`not_async`||e.inbox&&t.code===`no_target`))return!1;throw t}}
var cn=({target:e,label:t},n)=>async r=>{let i=o(t)
;await V(r);
let a=!r.inbox||r.status===`parked`
;return`agent`in e&&a&&await sn(r,e.agent,n)?W(r.inbox?`done.assigned`:`done.moved`,{name:i}):(await g(`POST /v1/sessions/{session}/transfer`,B(r,e)),W(`agent`in e?r.inbox?`done.assigned`:`done.offered`:`done.transferred`,{name:i}))}
,ln=e=>async t=>(await g(`POST /v1/sessions/{session}/tags`,B(t,{add:[e]})),W(`done.tagged`,{name:f(e)}))
;async function H(e,t){let{seq:n}=await G(e)
,r={path:{session:e.session},query:{from:Math.max(0,n-an)}}
,{events:i}=await m(`GET /v1/sessions/{session}/events`,r)
;return(i.find(({at:e})=>Date.parse(e)>t)?.seq??n+1)-1}
async function N(e,t,n){await V(e);
let[r,i]=[!!e.inbox,e.seq||await H(e,t)]
;return await g(`POST /v1/sessions/{session}/conclude`,B(e,{...n,after:i,...r&&{undoable:r}})),r}
var P=e=>async(t,n)=>{if(t.status===`follow_up`)return await g(`POST /v1/follow-ups/{session}/dismiss`,{path:{session:t.session}}),W(`done.dismissed`);if(await N(t,n,e?{disposition:e}:{}))return{text:W(`done.closed`)};let r=await G(t).catch(()=>null)
;return W(r?.state===`online`?`done.left`:`done.closed`)}
,un=async(e,t)=>e.status===`follow_up`?P(``)(e,t):await N(e,t,{spam:!0})?{text:W(`done.spam`)}:W(`done.spam`)
,dn=async e=>{try{await g(`POST /v1/sessions/{session}/pull`,B(e,{}))
}catch(t){if(!(t instanceof C&&t.code===`already_closed`))throw t;let n={path:{session:e.session},header:{"Idempotency-Key":T()},body:{}}
,{session:r}=await g(`POST /v1/records/{session}/reopen`,n)
,i=e.agent?{agent:e.agent}:e.queue&&{queue:e.queue}
;i&&e.agent!==D.peek()?.agent&&await g(`POST /v1/sessions/{session}/transfer`,B({...e,session:r},i))
}return W(`done.undone`)}
,er=async e=>{let{session:t,agent:n,queue:r}=e
,i=await m(`GET /v1/inbox/{session}`,{path:{session:t}})
,a=n?n!==D.peek()?.agent&&{agent:n}:r&&{queue:r}
;if(i.status!==`parked`)throw new I(W(`failed.woken`));return a?await g(`POST /v1/sessions/{session}/transfer`,B(e,a)):await on(i,0),W(`done.undone`)}
,tr=e=>async({session:t,seq:n},r)=>e({...await m(`GET /v1/inbox/{session}`,{path:{session:t}}),seq:n},r)
,G=({session:e})=>m(`GET /v1/sessions/{session}`,{path:{session:e}})
;async function nr(e){let{seq:t}=await G(e)
,{parked:n}=await m(`GET /v1/records/{session}`,{path:{session:e.session}})
;return n&&Date.parse(n.due)>O.now()?{after:t,due:n.due,on_due:n.on_due}:null}
var rr=50
,K=`session.bulk.run`
,q=`session.bulk.typed`
,J=e=>`session.${e}.draft.bulk`
,Y=({chosen:e,language:t=``})=>(e||t).toLowerCase().replace(/[-_].*/,``)
,X=({inbox:e,status:t})=>!!e&&(t===`open`||t===`parked`)
,F=e=>X(e)||w(e)
;async function Q({session:e,chosen:t},n){let r={session:e,q:n,limit:rr,...t&&{language:t}}
,{responses:i}=await g(`GET /v1/responses`,{query:r})
,a=i.find(e=>e.name===n)
;if(!a)throw new I(W(`failed.response`));return a}
async function ir({session:e}){let t=[]
;for(let n=0
,r=!0
;r;){let i=await g(`GET /v1/sessions/{session}/events`,{path:{session:e},query:{from:n}})
;t.push(...i.events),[n,r]=[i.next,i.more]
}return t}
async function ar(e,t,{name:n,text:r,content:i,file:a,effects:o}){let s=nn(o).filter(({kind:t})=>e.inbox||t===`add`||t===`remove`)
;if(!r&&!a&&s.length===0)throw new I(W(`failed.live`));let c=ce(e.channel??``)?.kind===`email`
,l=c||!e.inbox?await ir(e):[]
,u=ut(r,i)
;if(!e.inbox&&l.some(t=>t.type===`message`&&t.seq<=e.seq&&t.text===u))throw new I(W(`failed.same`));let M={text:u,after:e.selectedSeq??e.seq,unless_answered:!0,bulk:!0,...a&&{response:n},...c?{cc:function(e){let t
;for(let n
 of e)n.type===`created`&&(t=n.data?.[lt]),n.type===`data`&&(t=n.removed?.includes(`staff.email_cc`)?``:n.set?.[`staff.email_cc`]??t);
return nt(t).filter(it)}(l)}:i&&{content:i},...dt(s)}
,f=new FormData
;f.append(c?`email`:`message`,JSON.stringify(M));
let S={path:{session:e.session},header:{"Idempotency-Key":t},file:f}
,m=D.peek()?.token
;return await te(()=>p(`POST /v1/sessions/{session}/messages`,{...S,token:m})).catch(e=>{if(!(e instanceof C&&e.code===`message_id_reused`))throw e}),[(r||a)&&W(`done.replied`),...s.map(z)].filter(Boolean).join(` · `)}
async function or({id:e,plan:t},n,r){let{session:i,seq:a}=n
,o=`${e}-${i}`
;if(!(`due`in t?X:F)(n))throw new I(W([`closed`,`follow_up`].includes(n.status)?`failed.ended`:`failed.live`));return`response`in t?ar(n,o,await Q(n,t.response)):`texts`in t?ar(n,o,{name:``,text:t.texts[Y(n)]??``}):(await te(()=>V(n,r)),await g(`POST /v1/sessions/{session}/park`,{path:{session:i},body:{id:o,after:a,due:t.due}}),W(`done.snoozed`,{due:le(t.due)}))}
async function sr(e,t,n){let{agent:r,bulk:i,tab:a}=e
,o=()=>D.peek()?.agent===r
,s=async e=>{let n=await or(t,e,r).then(e=>({isDone:!0,text:e}),e=>({isDone:!1,text:st(e)}))
;return o()?a.get(J(e.session))&&a.set(J(e.session),{entry:e,result:n}):i.stop(),n}
;await i.run(n.map(({entry:e})=>e),async e=>{let{isDone:r,text:i}=n.find(t=>t.entry.session===e.session)?.result??await s(e)
;if(!r)throw new I(i);return`due`in t.plan&&e.status===`open`&&e.inbox?.waiting_since?{text:i,undo:er}:i}),o()&&(lr(e),`texts`in t.plan&&i.selected.peek().length===0&&a.remove(q))
}
async function cr(e){let t=e.tab.get(K)
;if(!t||e.bulk.isRunning)return!1;let n=t.sessions.flatMap(t=>e.tab.get(J(t))??[])
;return e.bulk.restore(n.map(({entry:e})=>e)),await sr(e,t,n),!0}
function lr({tab:e}){for(let t
 of e.get(K)?.sessions??[])e.remove(J(t));
e.remove(K)
}
function ur(e,t){let n=e.filter(t)
,[r,i]=[e.length-n.length,n.length-200]
,a=[r>0&&W(`run.others`,{count:r}),i>0&&W(`run.excess`,{max:200,count:i})]
,o=e.filter(e=>!t(e))
;return[n.slice(0,200),a.filter(Boolean).join(` `),o.slice(0,200)]}
var $=({language:e,count:t})=>W(`reply.audience`,{language:e?r(e):W(`reply.unknown`),count:t})
;function dr({entries:e,tab:n,onStart:r,onClose:i}){let[o,s,c]=ur(e,F)
,l=t({})
,u=o.map(e=>({...e,chosen:l.value[e.session]??``}))
,f=function(e){let t=new Map
;for(let n
 of e){let e=Y(n)
,{first:r=n,count:i=0}=t.get(e)??{}
;t.set(e,{language:e,first:r,count:i+1})
}return[...t.values()].sort((e,t)=>t.count-e.count)}(u)
,S=[...new Set(u.map(({service:e})=>a(e)))].sort()
,m=t(``)
,{value:h}=m
,g=t(n.get(`session.bulk.typed`)??{})
,L=x(async()=>h?Promise.all(f.map(({first:e})=>Q(e,h))).catch(st):null,`${h} ${JSON.stringify(l.value)}`).data.value
,_=Array.isArray(L)?L:null
,y=nn(_?.[0]?.effects)
,b=y.find(e=>u.every(({service:t})=>rn(e,M(t)?.unit??``)))
,p=Object.fromEntries(f.map(e=>[e.language,g.value[e.language]?.trim()??``]))
,C=u.filter(e=>h||p[Y(e)])
;return A(R,{title:W(`reply.title`,{count:u.length}),action:W(`reply.send`,{count:C.length||u.length}),disabled:h?!_||!!b:C.length===0,error:typeof L==`string`?L:b?tn(`macro.impossible`,{step:z(b)}):``,onSubmit:()=>r([...C,...c],h?{response:h}:{texts:p}),onClose:i,children:[A(`div`,{class:`bulk-reply`,children:[A(ni,{session:f[0]?.first.session??``,chosen:h,onChoose:e=>m.value=e}),A(`div`,{class:`audiences`,children:[f.map((e,t)=>h?A(ri,{audience:e,response:_?.[t],isOnly:f.length===1},e.language):A(j,{label:$(e),lines:t===0?4:2,dir:`auto`,autofocus:t===0,placeholder:f.length>1?W(`reply.empty`):``,value:g.value[e.language]??``,onInput:({currentTarget:t})=>{g.value={...g.value,[e.language]:t.value},n.set(q,g.value)
}},e.language)),y.length>0&&A(`p`,{children:`${tn(`macro.also`)} ${y.map(z).join(` · `)}`})]})]}),A(ee,{entries:u,onChoose:(e,t)=>l.value={...l.value,[e]:t}}),S.length>1&&A(`p`,{children:W(`reply.services`,{services:S.join(`, `)})}),s&&A(`p`,{class:`soft`,children:s})]})}
function ee({entries:e,onChoose:t}){let n=x(()=>Promise.all(e.map(({session:e})=>en(e,()=>!0))),``).data.value
,r=e.flatMap((e,t)=>{let r=n?.[t]
;return r&&(!e.language||e.language===oe(r.data))?[{entry:e,text:r.text}]:[]})
;return r.length===0?null:A(`fieldset`,{class:`guesses`,children:[A(`legend`,{children:W(`reply.guesses`)}),r.map(({entry:e,text:n})=>A(`div`,{class:`row`,children:[A(`span`,{class:`grow cut`,dir:`auto`,children:[A(`b`,{children:d(e.nick,e.session)}),` `,n]}),A(ct,{label:d(e.nick,e.session),none:e.language?``:W(`reply.unknown`),chosen:Y(e),onChoose:n=>t(e.session,n)})]},e.session))]})}
var oe=e=>e[`system.language`]?void 0:e[`customer.language_guess`]??e[`system.locale`]
;function ni({session:e,chosen:n,onChoose:r}){let i=t(``)
,{data:a,problem:o}=x(()=>m(`GET /v1/responses`,{query:{session:e,q:i.peek()}}),``,i.value)
,s=a.value?.responses
;return A(`fieldset`,{class:`options`,children:[A(`legend`,{class:`unseen`,children:W(`reply.what`)}),A(E,{name:`response`,value:``,checked:!n,onSelect:()=>r(``),children:W(`reply.typed`)}),A(`input`,{class:`field`,type:`search`,"aria-label":W(`reply.find`),placeholder:W(`reply.find`),onInput:({currentTarget:e})=>i.value=e.value,onKeyDown:e=>e.key===`Enter`&&e.preventDefault()}),A(`div`,{class:`scrolls`,children:[s?.map(({name:e})=>A(E,{name:`response`,value:e,checked:e===n,onSelect:()=>r(e),children:y(e)},e)),s?.length===0&&A(`p`,{class:`soft`,children:Z(`responses.none`)}),o.value&&A(`p`,{class:`soft`,children:rt(o.value)})]})]})}
function ri({audience:e,response:t,isOnly:n}){if(!t||!(t.text||t.file))return null;let{text:r,content:i,file:a,language:c}=t
,l=!!e.language&&!!c&&Y(t)!==e.language
,u=e.language===Y({language:s.value})
,M=!n&&!u&&!(e.language&&c)
,f=l?W(`reply.untranslated`):M&&W(`reply.default`)
;return A(`div`,{role:`group`,"aria-label":$(e),children:[A(`p`,{children:[A(`b`,{children:$(e)}),` `,f&&A(`span`,{class:`chip untranslated`,children:f})]}),A(`p`,{class:`small-text soft`,children:Z(`responses.seen`,{name:o(d(e.first.nick,e.first.session))})}),A(`div`,{class:`sample`,lang:c,children:[A(de,{text:ut(r,i),markdown:!0}),a&&A(ae,{name:a})]})]})}
function ii({entries:e,onStart:n,onClose:r}){let[i,a,o]=ur(e,X)
,s=ie(()=>O.now(),[])
,c=at(s)
,l=t(v(c[0]??s))
;return A(R,{title:W(`snooze.title`,{count:i.length}),action:Z(`park.go`),onSubmit:()=>n([...i,...o],{due:new Date(l.value).toISOString()}),onClose:r,children:[A(j,{label:Z(`park.hint`),type:`datetime-local`,required:!0,min:v(s+6e4),max:v(s+ot),value:l.value,onInput:({currentTarget:e})=>l.value=e.value}),A(`div`,{class:`row presets`,children:c.map((e,t)=>A(k,{small:!0,onClick:()=>l.value=v(e),children:le(e,s)},t))}),a&&A(`p`,{class:`soft`,children:a})]})}
var ai=[1,4,24]
,oi=100
,si=36e5
;async function ci(e,t){return!w(e)||e.seq?e:{...await m(`GET /v1/inbox/{session}`,{path:{session:e.session}}).catch(()=>e),selectedSeq:await H(e,t).catch(()=>0)}}
function e({desk:e}){let{bulk:n}=e
,{value:r}=e.lists.listed
,a=new Set(n.selected.value)
,o=r.filter(({session:e})=>a.has(e))
;L(()=>{!n.isRunning&&o.length<n.selected.peek().length&&(n.selected.value=o.map(({session:e})=>e))
},[r,n.isRunning]);
let s=i.value!==null
;ei(()=>void(s&&cr(e).then(t=>t&&e.lists.refresh())),[s]);
let l=t(!1)
,u=async()=>{l.value=!0,await e.lists.readRest(),await new Promise(e=>setTimeout(e));
let t=U.value===`mine`&&!tt(b.value)
,r=e.lists.listed.value.map(({session:e})=>e).filter(n=>t||!e.isActive(n))
;n.selected.value.length>0&&n.select(r,!0),l.value=!1
}
,[M,f]=li(null)
,S=async t=>{f(null),await n.run(M?.entries??o,U.peek()===`all`?tr(t):t),e.lists.refresh()
}
;return A(ti,{children:[o.length>0&&A(`div`,{class:`list-tools`,children:[A(`div`,{class:`row`,children:[A(`b`,{class:`grow`,children:W(`selected`,{count:o.length})}),A(k,{bare:!0,small:!0,onClick:u,children:W(`select.all`)}),A(k,{bare:!0,small:!0,icon:c,iconLabel:W(`select.none`),onClick:()=>n.clear()})]}),A(ui,{entries:o,isBusy:n.isRunning||l.value,onRun:S,onOpen:async e=>f({Dialog:e,entries:e===dr?await Promise.all(o.map(e=>ci(e,n.selectedAt(e)))):o})})]}),M&&A(M.Dialog,{entries:M.entries,tab:e.tab,onRun:S,onStart:async(t,n)=>{f(null),await function(e,t,n){let r=t.map(t=>({entry:e.bulk.asSelected(t)}))
,i={id:T().slice(0,16),plan:n,sessions:t.map(({session:e})=>e)}
;for(let t
 of r)e.tab.set(J(t.entry.session),t);
return e.tab.set(K,i),sr(e,i,r)}(e,t,n),e.lists.refresh()
},onClose:()=>f(null)}),A(na,{bulk:n,onStop:()=>{n.stop(),lr(e)
},onChange:()=>e.lists.refresh()})]})}
function ui({entries:e,isBusy:t,onRun:r,onOpen:i}){let a=!t&&e.some(({status:e})=>e!==`closed`)
,o=!t&&e.some(({status:e})=>e!==`closed`&&e!==`follow_up`)
;return A(`div`,{class:`row`,role:`group`,"aria-label":W(`actions`),children:[e.some(F)&&A(k,{small:!0,primary:!0,disabled:t,onClick:()=>i(dr),children:W(`reply`)}),e.some(X)&&A(k,{small:!0,disabled:t,onClick:()=>i(ii),children:Z(`park.go`)}),A(k,{small:!0,disabled:!o,onClick:()=>r(on),children:W(`take`)}),A(k,{small:!0,disabled:!o,onClick:()=>i(di),children:W(`assign`)}),n().length>0&&A(k,{small:!0,disabled:!o,onClick:()=>i(ea),children:W(`tag`)}),A(k,{small:!0,disabled:!a,onClick:()=>i(ta),children:W(`close`)}),e.every(({inbox:e})=>e)&&A(k,{small:!0,disabled:!a,onClick:()=>r(un),children:W(`spam`)})]})}
function di({entries:e,onRun:n,onClose:r}){let a=t(``)
,o=_(a.value)
,s=et(i.value)
,c=se(s,a.value)
,l=i.value?.agents.find(e=>c&&`agent`in c.target&&e.agent===c.target.agent)
,u=e.filter(({inbox:e})=>!e)
,M=u.filter(({status:e})=>e!==`parked`).length
,f=t(0)
,m=l&&M>0?f.value:0
,h=l?re(l):``
;return A(R,{title:W(`assign.title`,{count:e.length}),action:W(`assign`),disabled:!c,onSubmit:()=>c&&n(cn(c,m*si)),onClose:r,children:[A(S,{name:`target`,label:Z(`transfer.to`),empty:o,choices:s,text:a.value,onText:e=>a.value=e}),l&&M>0&&A(j,{label:W(`assign.how`),value:String(m),choices:[0,...ai].map(e=>({value:String(e),label:W(e?`assign.keep`:`assign.offer`,{count:e})})),onChange:({currentTarget:e})=>f.value=Number(e.value)}),m>0&&A(`p`,{class:`soft`,children:W(`assign.kept`)}),l&&M<u.length&&A(`p`,{class:`soft`,children:W(`assign.hint`)}),A(`p`,{class:`availability`,role:`status`,children:h||u.length>0&&(!l||M>0&&m===0)&&c?.warning})]})}
function ea({entries:e,onRun:t,onClose:r}){return A(R,{title:W(`tag.title`,{count:e.length}),action:Z(`tags.add`),onSubmit:e=>t(ln(String(e.get(`tag`)))),onClose:r,children:A(j,{name:`tag`,label:W(`tag.name`),choices:n().map(e=>({value:e,label:f(e)}))})})}
function ta({entries:e,onRun:t,onClose:n}){let r=e.filter(({status:e})=>e!==`follow_up`).map(({service:e})=>M(e)?.dispositions??[])
,i=[...new Set(r.flat())].filter(e=>r.every(t=>t.length===0||t.includes(e)))
;return A(R,{title:W(`close.title`,{count:e.length}),action:W(`close`),onSubmit:e=>t(P(String(e.get(`disposition`)??``))),onClose:n,children:[A(`p`,{children:W(`close.hint`)}),i.length>0&&A(j,{name:`disposition`,label:Z(`finish.result`),emptyLabel:W(`close.none`),choices:i.map(e=>({value:e,label:l(e)}))})]})}
function na({bulk:e,onStop:t,onChange:n}){let r=h(null)
,[i,a]=[e.total.value,e.results.value]
,[o,s]=[a.filter(({isDone:e})=>e),a.filter(({isDone:e})=>!e)]
;return L(()=>{document.activeElement?.matches(`body, .list-tools button`)&&r.current?.focus()
},[a]),i===0?null:A(`section`,{ref:r,class:`bulk-results`,"aria-label":W(`results`),tabIndex:-1,children:[A(`div`,{class:`row`,children:[A(`b`,{class:`grow`,role:`status`,children:e.isRunning?W(`results.running`,{number:a.length+1,total:i}):W(`results.done`,{done:o.length,total:i})}),a.some(({isUndoable:e})=>e)?A(k,{small:!0,onClick:()=>e.undo(dn).then(n),children:W(`undo`)}):e.isRunning&&A(k,{small:!0,onClick:t,children:W(`results.stop`)}),A(k,{bare:!0,small:!0,icon:c,iconLabel:W(`results.hide`),disabled:e.isRunning,onClick:()=>e.total.value=0})]}),A(`ul`,{children:[...s,...o.slice(0,oi)].map(({entry:{session:e,nick:t},isDone:n,text:r})=>A(`li`,{class:n?``:`failed`,children:[A(n?u:ne,{}),A(`span`,{children:[A(`bdi`,{children:d(t,e)}),`: `,r]})]},e))})]})}
export{e as BulkBar};
import{$r as li,Br as t,Cn as n,Dr as r,En as i,Fn as a,Ir as o,Lr as s,Mt as c,Nn as l,Ot as u,Pn as N,Rn as f,S,Vn as m,Xr as h,Yn as g,Zr as R,_,_r as y,at as x,b,cr as p,dr as C,ei,fr as z,ft as T,gn as te,hr as E,m as ne,pt as D,qn as O,qr as re,rt,sr as k,ti,vt as A,w as oe,wn as se,wr as ce,xn as le,yn as j,yt as M}from"./shared.js";import{L as ue,d}from"./talk.js";import{B as de,C as et,F as tt,L as ut,P as ie,U,W,Z,_ as lt,g as at,i as ot,r as L,s as st,v,w}from"./work.js";import{Q as ct,it,nt,t as dt}from"./channels.js";import{i as en,n as B,r as tn,t as nn}from"./macros.js";var rn=50
,V=({session:e},t)=>({path:{session:e},body:{id:E(),...t}})
,an=async e=>(await g(`POST /v1/sessions/{session}/pull`,V(e,e.agent?{from:e.agent}:{})),W(`done.taken`))
;async function H({session:e,status:t,agent:n,readable:r},i){if(!r||t===`follow_up`)return;let a=await m(`GET /v1/inbox/{session}`,{path:{session:e}})
;if((a.status===`active`||a.inbox&&a.agent)&&![n,i].includes(a.agent))throw new L(W(`failed.taken`,{name:o(le(a.agent??``))}));if(t===`parked`&&(a.status===`waiting`||a.status===`open`))throw new L(W(`failed.woken`))}
async function on(e,t,n){let r=n?{due:new Date(k.now()+n).toISOString()}:null
,i=e.status===`parked`?await nr(e):r
;if(!i)return!1;try{return await g(`POST /v1/sessions/{session}/park`,V(e,{...i,workbin:`agent:${t}`})),!0}catch(t){if(t instanceof C&&(t.code===`not_async`||e.inbox&&t.code===`no_target`))return!1;throw t}}
var sn=({target:e,label:t},n)=>async r=>{let i=o(t)
;await H(r);
let a=!r.inbox||r.status===`parked`
;return`agent`in e&&a&&await on(r,e.agent,n)?W(r.inbox?`done.assigned`:`done.moved`,{name:i}):(await g(`POST /v1/sessions/{session}/transfer`,V(r,e)),W(`agent`in e?r.inbox?`done.assigned`:`done.offered`:`done.transferred`,{name:i}))}
,cn=e=>async t=>(await g(`POST /v1/sessions/{session}/tags`,V(t,{add:[e]})),W(`done.tagged`,{name:f(e)}))
;async function ln(e,t){let{seq:n}=await G(e)
,r={path:{session:e.session},query:{from:Math.max(0,n-rn)}}
,{events:i}=await m(`GET /v1/sessions/{session}/events`,r)
;return(i.find(({at:e})=>Date.parse(e)>t)?.seq??n+1)-1}
async function P(e,t,n){await H(e);
let[r,i]=[!!e.inbox,e.seq||await ln(e,t)]
;return await g(`POST /v1/sessions/{session}/conclude`,V(e,{...n,after:i,...r&&{undoable:r}})),r}
var F=e=>async(t,n)=>{if(t.status===`follow_up`)return await g(`POST /v1/follow-ups/{session}/dismiss`,{path:{session:t.session}}),W(`done.dismissed`);if(await P(t,n,e?{disposition:e}:{}))return{text:W(`done.closed`)};let r=await G(t).catch(()=>null)
;return W(r?.state===`online`?`done.left`:`done.closed`)}
,un=async(e,t)=>e.status===`follow_up`?F(``)(e,t):await P(e,t,{spam:!0})?{text:W(`done.spam`)}:W(`done.spam`)
,dn=async e=>{try{await g(`POST /v1/sessions/{session}/pull`,V(e,{}))
}catch(t){if(!(t instanceof C&&t.code===`already_closed`))throw t;let n={path:{session:e.session},header:{"Idempotency-Key":E()},body:{}}
,{session:r}=await g(`POST /v1/records/{session}/reopen`,n)
,i=e.agent?{agent:e.agent}:e.queue&&{queue:e.queue}
;i&&e.agent!==O.peek()?.agent&&await g(`POST /v1/sessions/{session}/transfer`,V({...e,session:r},i))
}return W(`done.undone`)}
,er=async e=>{let{session:t,agent:n,queue:r}=e
,i=await m(`GET /v1/inbox/{session}`,{path:{session:t}})
,a=n?n!==O.peek()?.agent&&{agent:n}:r&&{queue:r}
;if(i.status!==`parked`)throw new L(W(`failed.woken`));return a?await g(`POST /v1/sessions/{session}/transfer`,V(e,a)):await an(i,0),W(`done.undone`)}
,tr=e=>async({session:t,seq:n},r)=>e({...await m(`GET /v1/inbox/{session}`,{path:{session:t}}),seq:n},r)
,G=({session:e})=>m(`GET /v1/sessions/{session}`,{path:{session:e}})
;async function nr(e){let{seq:t}=await G(e)
,{parked:n}=await m(`GET /v1/records/{session}`,{path:{session:e.session}})
;return n&&Date.parse(n.due)>k.now()?{after:t,due:n.due,on_due:n.on_due}:null}
var rr=50
,K=`session.bulk.run`
,q=`session.bulk.typed`
,J=e=>`session.${e}.draft.bulk`
,Y=({chosen:e,language:t=``})=>(e||t).toLowerCase().replace(/[-_].*/,``)
,X=({inbox:e,status:t})=>!!e&&(t===`open`||t===`parked`)
,I=e=>X(e)||w(e)
;async function ir({session:e,chosen:t},n){let r={session:e,q:n,limit:rr,...t&&{language:t}}
,{responses:i}=await g(`GET /v1/responses`,{query:r})
,a=i.find(e=>e.name===n)
;if(!a)throw new L(W(`failed.response`));return a}
async function ar({session:e}){let t=[]
;for(let n=0
,r=!0
;r;){let i=await g(`GET /v1/sessions/{session}/events`,{path:{session:e},query:{from:n}})
;t.push(...i.events),[n,r]=[i.next,i.more]
}return t}
async function Q(e,t,{name:n,text:r,content:i,file:a,effects:o}){let s=tn(o).filter(({kind:t})=>e.inbox||t===`add`||t===`remove`)
;if(!r&&!a&&s.length===0)throw new L(W(`failed.live`));let c=se(e.channel??``)?.kind===`email`
,l=c||!e.inbox?await ar(e):[]
,u=ie(r,i)
;if(!e.inbox&&l.some(t=>t.type===`message`&&t.seq<=e.seq&&t.text===u))throw new L(W(`failed.same`));let N={text:u,after:e.seq,unless_answered:!0,bulk:!0,...a&&{response:n},...c?{cc:function(e){let t
;for(let n
 of e)n.type===`created`&&(t=n.data?.[ct]),n.type===`data`&&(t=n.removed?.includes(`staff.email_cc`)?``:n.set?.[`staff.email_cc`]??t);
return nt(t).filter(it)}(l)}:i&&{content:i},...tt(s)}
,f=new FormData
;f.append(c?`email`:`message`,JSON.stringify(N));
let S={path:{session:e.session},header:{"Idempotency-Key":t},file:f}
,m=O.peek()?.token
;return await z(()=>p(`POST /v1/sessions/{session}/messages`,{...S,token:m})).catch(e=>{if(!(e instanceof C&&e.code===`message_id_reused`))throw e}),[(r||a)&&W(`done.replied`),...s.map(B)].filter(Boolean).join(` · `)}
async function or({id:e,plan:t},n,r){let{session:i,seq:a}=n
,o=`${e}-${i}`
;if(!(`due`in t?X:I)(n))throw new L(W([`closed`,`follow_up`].includes(n.status)?`failed.ended`:`failed.live`));return`response`in t?Q(n,o,await ir(n,t.response)):`texts`in t?Q(n,o,{name:``,text:t.texts[Y(n)]??``}):(await z(()=>H(n,r)),await g(`POST /v1/sessions/{session}/park`,{path:{session:i},body:{id:o,after:a,due:t.due}}),W(`done.snoozed`,{due:ce(t.due)}))}
async function sr(e,t,n){let{agent:r,bulk:i,tab:a}=e
,o=()=>O.peek()?.agent===r
,s=async e=>{let n=await or(t,e,r).then(e=>({isDone:!0,text:e}),e=>({isDone:!1,text:ot(e)}))
;return o()?a.get(J(e.session))&&a.set(J(e.session),{entry:e,result:n}):i.stop(),n}
;await i.run(n.map(({entry:e})=>e),async e=>{let{isDone:r,text:i}=n.find(t=>t.entry.session===e.session)?.result??await s(e)
;if(!r)throw new L(i);return`due`in t.plan&&e.status===`open`&&e.inbox?.waiting_since?{text:i,undo:er}:i}),o()&&(lr(e),`texts`in t.plan&&i.selected.peek().length===0&&a.remove(q))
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
;function dr({entries:e,tab:n,onStart:r,onClose:i}){let[o,s,c]=ur(e,I)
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
,R=x(async()=>h?Promise.all(f.map(({first:e})=>ir(e,h))).catch(ot):null,`${h} ${JSON.stringify(l.value)}`).data.value
,_=Array.isArray(R)?R:null
,y=tn(_?.[0]?.effects)
,b=y.find(e=>u.every(({service:t})=>nn(e,N(t)?.unit??``)))
,p=Object.fromEntries(f.map(e=>[e.language,g.value[e.language]?.trim()??``]))
,C=u.filter(e=>h||p[Y(e)])
;return j(T,{title:W(`reply.title`,{count:u.length}),action:W(`reply.send`,{count:C.length||u.length}),disabled:h?!_||!!b:C.length===0,error:typeof R==`string`?R:b?en(`macro.impossible`,{step:B(b)}):``,onSubmit:()=>r([...C,...c],h?{response:h}:{texts:p}),onClose:i,children:[j(`div`,{class:`bulk-reply`,children:[j(ni,{session:f[0]?.first.session??``,chosen:h,onChoose:e=>m.value=e}),j(`div`,{class:`audiences`,children:[f.map((e,t)=>h?j(ri,{audience:e,response:_?.[t],isOnly:f.length===1},e.language):j(M,{label:$(e),lines:t===0?4:2,dir:`auto`,autofocus:t===0,placeholder:f.length>1?W(`reply.empty`):``,value:g.value[e.language]??``,onInput:({currentTarget:t})=>{g.value={...g.value,[e.language]:t.value},n.set(q,g.value)
}},e.language)),y.length>0&&j(`p`,{children:`${en(`macro.also`)} ${y.map(B).join(` · `)}`})]})]}),j(ee,{entries:u,onChoose:(e,t)=>l.value={...l.value,[e]:t}}),S.length>1&&j(`p`,{children:W(`reply.services`,{services:S.join(`, `)})}),s&&j(`p`,{class:`soft`,children:s})]})}
function ee({entries:e,onChoose:t}){let n=x(()=>Promise.all(e.map(({session:e})=>dt(e,()=>!0))),``).data.value
,r=e.flatMap((e,t)=>{let r=n?.[t]
;return r&&(!e.language||e.language===ae(r.data))?[{entry:e,text:r.text}]:[]})
;return r.length===0?null:j(`fieldset`,{class:`guesses`,children:[j(`legend`,{children:W(`reply.guesses`)}),r.map(({entry:e,text:n})=>j(`div`,{class:`row`,children:[j(`span`,{class:`grow cut`,dir:`auto`,children:[j(`b`,{children:d(e.nick,e.session)}),` `,n]}),j(st,{label:d(e.nick,e.session),none:e.language?``:W(`reply.unknown`),chosen:Y(e),onChoose:n=>t(e.session,n)})]},e.session))]})}
var ae=e=>e[`system.language`]?void 0:e[`customer.language_guess`]??e[`system.locale`]
;function ni({session:e,chosen:n,onChoose:r}){let i=t(``)
,{data:a,problem:o}=x(()=>m(`GET /v1/responses`,{query:{session:e,q:i.peek()}}),``,i.value)
,s=a.value?.responses
;return j(`fieldset`,{class:`options`,children:[j(`legend`,{class:`unseen`,children:W(`reply.what`)}),j(D,{name:`response`,value:``,checked:!n,onSelect:()=>r(``),children:W(`reply.typed`)}),j(`input`,{class:`field`,type:`search`,"aria-label":W(`reply.find`),placeholder:W(`reply.find`),onInput:({currentTarget:e})=>i.value=e.value,onKeyDown:e=>e.key===`Enter`&&e.preventDefault()}),j(`div`,{class:`scrolls`,children:[s?.map(({name:e})=>j(D,{name:`response`,value:e,checked:e===n,onSelect:()=>r(e),children:y(e)},e)),s?.length===0&&j(`p`,{class:`soft`,children:Z(`responses.none`)}),o.value&&j(`p`,{class:`soft`,children:rt(o.value)})]})]})}
function ri({audience:e,response:t,isOnly:n}){if(!t||!(t.text||t.file))return null;let{text:r,content:i,file:a,language:c}=t
,l=!!e.language&&!!c&&Y(t)!==e.language
,u=e.language===Y({language:s.value})
,N=!n&&!u&&!(e.language&&c)
,f=l?W(`reply.untranslated`):N&&W(`reply.default`)
;return j(`div`,{role:`group`,"aria-label":$(e),children:[j(`p`,{children:[j(`b`,{children:$(e)}),` `,f&&j(`span`,{class:`chip untranslated`,children:f})]}),j(`p`,{class:`small-text soft`,children:Z(`responses.seen`,{name:o(d(e.first.nick,e.first.session))})}),j(`div`,{class:`sample`,lang:c,children:[j(ue,{text:ie(r,i),markdown:!0}),a&&j(ut,{name:a})]})]})}
function ii({entries:e,onStart:n,onClose:r}){let[i,a,o]=ur(e,X)
,s=re(()=>k.now(),[])
,c=lt(s)
,l=t(v(c[0]??s))
;return j(T,{title:W(`snooze.title`,{count:i.length}),action:Z(`park.go`),onSubmit:()=>n([...i,...o],{due:new Date(l.value).toISOString()}),onClose:r,children:[j(M,{label:Z(`park.hint`),type:`datetime-local`,required:!0,min:v(s+6e4),max:v(s+at),value:l.value,onInput:({currentTarget:e})=>l.value=e.value}),j(`div`,{class:`row presets`,children:c.map((e,t)=>j(A,{small:!0,onClick:()=>l.value=v(e),children:ce(e,s)},t))}),a&&j(`p`,{class:`soft`,children:a})]})}
var ai=[1,4,24]
,oi=100
,si=36e5
,ci=async e=>w(e)&&!e.seq?m(`GET /v1/inbox/{session}`,{path:{session:e.session}}).catch(()=>e):e
;function e({desk:e}){let{bulk:n}=e
,{value:r}=e.lists.listed
,a=new Set(n.selected.value)
,o=r.filter(({session:e})=>a.has(e))
;R(()=>{!n.isRunning&&o.length<n.selected.peek().length&&(n.selected.value=o.map(({session:e})=>e))
},[r,n.isRunning]);
let s=i.value!==null
;ei(()=>void(s&&cr(e).then(t=>t&&e.lists.refresh())),[s]);
let l=t(!1)
,u=async()=>{l.value=!0,await e.lists.readRest(),await new Promise(e=>setTimeout(e));
let t=U.value===`mine`&&!et(b.value)
,r=e.lists.listed.value.map(({session:e})=>e).filter(n=>t||!e.isActive(n))
;n.selected.value.length>0&&n.select(r,!0),l.value=!1
}
,[N,f]=li(null)
,S=async t=>{f(null),await n.run(N?.entries??o,U.peek()===`all`?tr(t):t),e.lists.refresh()
}
;return j(ti,{children:[o.length>0&&j(`div`,{class:`list-tools`,children:[j(`div`,{class:`row`,children:[j(`b`,{class:`grow`,children:W(`selected`,{count:o.length})}),j(A,{bare:!0,small:!0,onClick:u,children:W(`select.all`)}),j(A,{bare:!0,small:!0,icon:c,iconLabel:W(`select.none`),onClick:()=>n.clear()})]}),j(ui,{entries:o,isBusy:n.isRunning||l.value,onRun:S,onOpen:async e=>f({Dialog:e,entries:e===dr?await Promise.all(o.map(ci)):o})})]}),N&&j(N.Dialog,{entries:N.entries,tab:e.tab,onRun:S,onStart:async(t,n)=>{f(null),await function(e,t,n){let r=t.map(t=>({entry:e.bulk.asSelected(t)}))
,i={id:E().slice(0,16),plan:n,sessions:t.map(({session:e})=>e)}
;for(let t
 of r)e.tab.set(J(t.entry.session),t);
return e.tab.set(K,i),sr(e,i,r)}(e,t,n),e.lists.refresh()
},onClose:()=>f(null)}),j(na,{bulk:n,onStop:()=>{n.stop(),lr(e)
},onChange:()=>e.lists.refresh()})]})}
function ui({entries:e,isBusy:t,onRun:r,onOpen:i}){let a=!t&&e.some(({status:e})=>e!==`closed`)
,o=!t&&e.some(({status:e})=>e!==`closed`&&e!==`follow_up`)
;return j(`div`,{class:`row`,role:`group`,"aria-label":W(`actions`),children:[e.some(I)&&j(A,{small:!0,primary:!0,disabled:t,onClick:()=>i(dr),children:W(`reply`)}),e.some(X)&&j(A,{small:!0,disabled:t,onClick:()=>i(ii),children:Z(`park.go`)}),j(A,{small:!0,disabled:!o,onClick:()=>r(an),children:W(`take`)}),j(A,{small:!0,disabled:!o,onClick:()=>i(di),children:W(`assign`)}),n().length>0&&j(A,{small:!0,disabled:!o,onClick:()=>i(ea),children:W(`tag`)}),j(A,{small:!0,disabled:!a,onClick:()=>i(ta),children:W(`close`)}),e.every(({inbox:e})=>e)&&j(A,{small:!0,disabled:!a,onClick:()=>r(un),children:W(`spam`)})]})}
function di({entries:e,onRun:n,onClose:r}){let a=t(``)
,o=_(a.value)
,s=de(i.value)
,c=oe(s,a.value)
,l=i.value?.agents.find(e=>c&&`agent`in c.target&&e.agent===c.target.agent)
,u=e.filter(({inbox:e})=>!e)
,N=u.filter(({status:e})=>e!==`parked`).length
,f=t(0)
,m=l&&N>0?f.value:0
,h=l?ne(l):``
;return j(T,{title:W(`assign.title`,{count:e.length}),action:W(`assign`),disabled:!c,onSubmit:()=>c&&n(sn(c,m*si)),onClose:r,children:[j(S,{name:`target`,label:Z(`transfer.to`),empty:o,choices:s,text:a.value,onText:e=>a.value=e}),l&&N>0&&j(M,{label:W(`assign.how`),value:String(m),choices:[0,...ai].map(e=>({value:String(e),label:W(e?`assign.keep`:`assign.offer`,{count:e})})),onChange:({currentTarget:e})=>f.value=Number(e.value)}),m>0&&j(`p`,{class:`soft`,children:W(`assign.kept`)}),l&&N<u.length&&j(`p`,{class:`soft`,children:W(`assign.hint`)}),j(`p`,{class:`availability`,role:`status`,children:h||u.length>0&&(!l||N>0&&m===0)&&c?.warning})]})}
function ea({entries:e,onRun:t,onClose:r}){return j(T,{title:W(`tag.title`,{count:e.length}),action:Z(`tags.add`),onSubmit:e=>t(cn(String(e.get(`tag`)))),onClose:r,children:j(M,{name:`tag`,label:W(`tag.name`),choices:n().map(e=>({value:e,label:f(e)}))})})}
function ta({entries:e,onRun:t,onClose:n}){let r=e.filter(({status:e})=>e!==`follow_up`).map(({service:e})=>N(e)?.dispositions??[])
,i=[...new Set(r.flat())].filter(e=>r.every(t=>t.length===0||t.includes(e)))
;return j(T,{title:W(`close.title`,{count:e.length}),action:W(`close`),onSubmit:e=>t(F(String(e.get(`disposition`)??``))),onClose:n,children:[j(`p`,{children:W(`close.hint`)}),i.length>0&&j(M,{name:`disposition`,label:Z(`finish.result`),emptyLabel:W(`close.none`),choices:i.map(e=>({value:e,label:l(e)}))})]})}
function na({bulk:e,onStop:t,onChange:n}){let r=h(null)
,[i,a]=[e.total.value,e.results.value]
,[o,s]=[a.filter(({isDone:e})=>e),a.filter(({isDone:e})=>!e)]
;return R(()=>{document.activeElement?.matches(`body, .list-tools button`)&&r.current?.focus()
},[a]),i===0?null:j(`section`,{ref:r,class:`bulk-results`,"aria-label":W(`results`),tabIndex:-1,children:[j(`div`,{class:`row`,children:[j(`b`,{class:`grow`,role:`status`,children:e.isRunning?W(`results.running`,{number:a.length+1,total:i}):W(`results.done`,{done:o.length,total:i})}),a.some(({isUndoable:e})=>e)?j(A,{small:!0,onClick:()=>e.undo(dn).then(n),children:W(`undo`)}):e.isRunning&&j(A,{small:!0,onClick:t,children:W(`results.stop`)}),j(A,{bare:!0,small:!0,icon:c,iconLabel:W(`results.hide`),disabled:e.isRunning,onClick:()=>e.total.value=0})]}),j(`ul`,{children:[...s,...o.slice(0,oi)].map(({entry:{session:e,nick:t},isDone:n,text:r})=>j(`li`,{class:n?``:`failed`,children:[j(n?u:te,{}),j(`span`,{children:[j(`bdi`,{children:d(t,e)}),`: `,r]})]},e))})]})}
export{e as BulkBar};
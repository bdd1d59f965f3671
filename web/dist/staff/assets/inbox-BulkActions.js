import{$r as li,Br as t,C as n,Cn as r,Dr as i,En as a,Fn as o,Ir as s,Jn as c,Lr as l,Mt as u,On as P,Ot as f,Pn as p,Rn as m,S,Vn as g,Xn as b,Xr as v,Zr as z,_,_r as x,at as h,cr as C,dr as w,ei,fr as T,ft as E,gn as te,hr as D,m as ne,pt as O,qr as re,rt,sr as k,ti,vt as A,wn as oe,wr as j,x as se,xn as ce,yn as M,yt as N}from"./shared.js";import{L as le,d}from"./talk.js";import{B as ue,F as de,L as et,P as tt,U,W,Z,_ as ut,f as ie,i as lt,p as at,r as R,s as ot,v as st,y}from"./work.js";import{Q as ct,it,nt,t as dt}from"./channels.js";import{i as B,n as V,r as en,t as tn}from"./macros.js";var nn=50
,H=({session:e},t)=>({path:{session:e},body:{id:D(),...t}})
,rn=async e=>(await b(`POST /v1/sessions/{session}/pull`,H(e,e.agent?{from:e.agent}:{})),W(`done.taken`))
;async function F({session:e,status:t,agent:n,readable:r},i){if(!r||t===`follow_up`)return;let a=await g(`GET /v1/inbox/{session}`,{path:{session:e}})
;if((a.status===`active`||a.inbox&&a.agent)&&![n,i].includes(a.agent))throw new R(W(`failed.taken`,{name:s(ce(a.agent??``))}));if(t===`parked`&&(a.status===`waiting`||a.status===`open`))throw new R(W(`failed.woken`))}
async function an(e,t,n){let r=n?{due:new Date(k.now()+n).toISOString()}:null
,i=e.status===`parked`?await tr(e):r
;if(!i)return!1;try{return await b(`POST /v1/sessions/{session}/park`,H(e,{...i,workbin:`agent:${t}`})),!0}catch(t){if(t instanceof w&&(t.code===`not_async`||e.inbox&&t.code===`no_target`))return!1;throw t}}
var on=({target:e,label:t},n)=>async r=>{let i=s(t)
;await F(r);
let a=!r.inbox||r.status===`parked`
;return`agent`in e&&a&&await an(r,e.agent,n)?W(r.inbox?`done.assigned`:`done.moved`,{name:i}):(await b(`POST /v1/sessions/{session}/transfer`,H(r,e)),W(`agent`in e?r.inbox?`done.assigned`:`done.offered`:`done.transferred`,{name:i}))}
,sn=e=>async t=>(await b(`POST /v1/sessions/{session}/tags`,H(t,{add:[e]})),W(`done.tagged`,{name:m(e)}))
;async function cn(e,t){let{seq:n}=await K(e)
,r={path:{session:e.session},query:{from:Math.max(0,n-nn)}}
,{events:i}=await g(`GET /v1/sessions/{session}/events`,r)
;return(i.find(({at:e})=>Date.parse(e)>t)?.seq??n+1)-1}
async function I(e,t,n){await F(e);
let[r,i]=[!!e.inbox,e.seq||await cn(e,t)]
;return await b(`POST /v1/sessions/{session}/conclude`,H(e,{...n,after:i,...r&&{undoable:r}})),r}
var G=e=>async(t,n)=>{if(t.status===`follow_up`)return await b(`POST /v1/follow-ups/{session}/dismiss`,{path:{session:t.session}}),W(`done.dismissed`);if(await I(t,n,e?{disposition:e}:{}))return{text:W(`done.closed`)};let r=await K(t).catch(()=>null)
;return W(r?.state===`online`?`done.left`:`done.closed`)}
,ln=async(e,t)=>e.status===`follow_up`?G(``)(e,t):await I(e,t,{spam:!0})?{text:W(`done.spam`)}:W(`done.spam`)
,un=async e=>{try{await b(`POST /v1/sessions/{session}/pull`,H(e,{}))
}catch(t){if(!(t instanceof w&&t.code===`already_closed`))throw t;let n={path:{session:e.session},header:{"Idempotency-Key":D()},body:{}}
,{session:r}=await b(`POST /v1/records/{session}/reopen`,n)
,i=e.agent?{agent:e.agent}:e.queue&&{queue:e.queue}
;i&&e.agent!==c.peek()?.agent&&await b(`POST /v1/sessions/{session}/transfer`,H({...e,session:r},i))
}return W(`done.undone`)}
;async function dn({session:e},t){try{await b(`POST /v1/sessions/{session}/messages/{seq}/retract`,{path:{session:e,seq:t},body:{id:D()}})
}catch(e){throw e instanceof w&&(e.code===`not_allowed`||e.code===`not_in_session`)?new R(W(`failed.changed`)):e}}
var er=e=>async({session:t,seq:n},r)=>e({...await g(`GET /v1/inbox/{session}`,{path:{session:t}}),seq:n},r)
,K=({session:e})=>g(`GET /v1/sessions/{session}`,{path:{session:e}})
;async function tr(e){let{seq:t}=await K(e)
,{parked:n}=await g(`GET /v1/records/{session}`,{path:{session:e.session}})
;return n&&Date.parse(n.due)>k.now()?{after:t,due:n.due,on_due:n.on_due}:null}
var nr=50
,q=`session.bulk.run`
,J=`session.bulk.typed`
,Y=e=>`session.${e}.draft.bulk`
,X=({chosen:e,language:t=``})=>(e||t).toLowerCase().replace(/[-_].*/,``)
,L=({inbox:e,status:t})=>!!e&&(t===`open`||t===`parked`)
,Q=e=>L(e)||at(e)
;async function rr({session:e,chosen:t},n){let r={session:e,q:n,limit:nr,...t&&{language:t}}
,{responses:i}=await b(`GET /v1/responses`,{query:r})
,a=i.find(e=>e.name===n)
;if(!a)throw new R(W(`failed.response`));return a}
async function ir({session:e}){let t=[]
;for(let n=0
,r=!0
;r;){let i=await b(`GET /v1/sessions/{session}/events`,{path:{session:e},query:{from:n}})
;t.push(...i.events),[n,r]=[i.next,i.more]
}return t}
async function ar(e,t,{name:n,text:r,content:i,file:a,effects:o}){let s=en(o).filter(({kind:t})=>e.inbox||t===`add`||t===`remove`)
;if(!r&&!a&&s.length===0)throw new R(W(`failed.live`));let l=oe(e.channel??``)?.kind===`email`
,u=l||!e.inbox?await ir(e):[]
,P=tt(r,i)
;if(!e.inbox&&u.some(t=>t.type===`message`&&t.seq<=e.seq&&t.text===P))throw new R(W(`failed.same`));let f={text:P,after:e.selectedSeq??e.seq,unless_answered:!0,bulk:!0,...a&&{response:n},...l?{cc:function(e){let t
;for(let n
 of e)n.type===`created`&&(t=n.data?.[ct]),n.type===`data`&&(t=n.removed?.includes(`staff.email_cc`)?``:n.set?.[`staff.email_cc`]??t);
return nt(t).filter(it)}(u)}:i&&{content:i},...de(s)}
,p=new FormData
;p.append(l?`email`:`message`,JSON.stringify(f));
let m={path:{session:e.session},header:{"Idempotency-Key":t},file:p}
,S=c.peek()?.token
;return await T(()=>C(`POST /v1/sessions/{session}/messages`,{...m,token:S})).catch(e=>{if(!(e instanceof w&&e.code===`message_id_reused`))throw e}),[(r||a)&&W(`done.replied`),...s.map(V)].filter(Boolean).join(` · `)}
async function or({id:e,plan:t},n,r){let{session:i,seq:a}=n
,o=`${e}-${i}`
;if(!(`due`in t?L:Q)(n))throw new R(W([`closed`,`follow_up`].includes(n.status)?`failed.ended`:`failed.live`));if(`response`in t)return{text:await ar(n,o,await rr(n,t.response))};if(`texts`in t)return{text:await ar(n,o,{name:``,text:t.texts[X(n)]??``})};await T(()=>F(n,r));
let{seq:s}=await b(`POST /v1/sessions/{session}/park`,{path:{session:i},body:{id:o,after:a,due:t.due}})
;return{text:W(`done.snoozed`,{due:j(t.due)}),parked:s}}
async function sr(e,t,n){let{agent:r,bulk:i,tab:a}=e
,o=()=>c.peek()?.agent===r
,s=async e=>{let n=await or(t,e,r).then(e=>({isDone:!0,...e}),e=>({isDone:!1,text:lt(e)}))
;return o()?a.get(Y(e.session))&&a.set(Y(e.session),{entry:e,result:n}):i.stop(),n}
,l=new Map
,u=async e=>(await dn(e,l.get(e.session)),e.status===`parked`?W(`done.restored`):W(`done.undone`))
;await i.run(n.map(({entry:e})=>e),async e=>{let{isDone:t,text:r,parked:i}=n.find(t=>t.entry.session===e.session)?.result??await s(e)
;if(!t)throw new R(r);return i?(l.set(e.session,i),{text:r,undo:u}):r}),o()&&(lr(e),`texts`in t.plan&&i.selected.peek().length===0&&a.remove(J))
}
async function cr(e){let t=e.tab.get(q)
;if(!t||e.bulk.isRunning)return!1;let n=t.sessions.flatMap(t=>e.tab.get(Y(t))??[])
;return e.bulk.restore(n.map(({entry:e})=>e)),await sr(e,t,n),!0}
function lr({tab:e}){for(let t
 of e.get(q)?.sessions??[])e.remove(Y(t));
e.remove(q)
}
function ur(e,t){let n=e.filter(t)
,[r,i]=[e.length-n.length,n.length-200]
,a=[r>0&&W(`run.others`,{count:r}),i>0&&W(`run.excess`,{max:200,count:i})]
,o=e.filter(e=>!t(e))
;return[n.slice(0,200),a.filter(Boolean).join(` `),o.slice(0,200)]}
var $=({language:e,count:t})=>W(`reply.audience`,{language:e?i(e):W(`reply.unknown`),count:t})
;function dr({entries:e,tab:n,onStart:r,onClose:i}){let[a,s,c]=ur(e,Q)
,l=t({})
,u=a.map(e=>({...e,chosen:l.value[e.session]??``}))
,P=function(e){let t=new Map
;for(let n
 of e){let e=X(n)
,{first:r=n,count:i=0}=t.get(e)??{}
;t.set(e,{language:e,first:r,count:i+1})
}return[...t.values()].sort((e,t)=>t.count-e.count)}(u)
,f=[...new Set(u.map(({service:e})=>o(e)))].sort()
,m=t(``)
,{value:S}=m
,g=t(n.get(`session.bulk.typed`)??{})
,b=h(async()=>S?Promise.all(P.map(({first:e})=>rr(e,S))).catch(lt):null,`${S} ${JSON.stringify(l.value)}`).data.value
,v=Array.isArray(b)?b:null
,z=en(v?.[0]?.effects)
,_=z.find(e=>u.every(({service:t})=>tn(e,p(t)?.unit??``)))
,x=Object.fromEntries(P.map(e=>[e.language,g.value[e.language]?.trim()??``]))
,C=u.filter(e=>S||x[X(e)])
;return M(E,{title:W(`reply.title`,{count:u.length}),action:W(`reply.send`,{count:C.length||u.length}),disabled:S?!v||!!_:C.length===0,error:typeof b==`string`?b:_?B(`macro.impossible`,{step:V(_)}):``,onSubmit:()=>r([...C,...c],S?{response:S}:{texts:x}),onClose:i,children:[M(`div`,{class:`bulk-reply`,children:[M(ni,{session:P[0]?.first.session??``,chosen:S,onChoose:e=>m.value=e}),M(`div`,{class:`audiences`,children:[P.map((e,t)=>S?M(ri,{audience:e,response:v?.[t],isOnly:P.length===1},e.language):M(N,{label:$(e),lines:t===0?4:2,dir:`auto`,autofocus:t===0,placeholder:P.length>1?W(`reply.empty`):``,value:g.value[e.language]??``,onInput:({currentTarget:t})=>{g.value={...g.value,[e.language]:t.value},n.set(J,g.value)
}},e.language)),z.length>0&&M(`p`,{children:`${B(`macro.also`)} ${z.map(V).join(` · `)}`})]})]}),M(ee,{entries:u,onChoose:(e,t)=>l.value={...l.value,[e]:t}}),f.length>1&&M(`p`,{children:W(`reply.services`,{services:f.join(`, `)})}),s&&M(`p`,{class:`soft`,children:s})]})}
function ee({entries:e,onChoose:t}){let n=h(()=>Promise.all(e.map(({session:e})=>dt(e,()=>!0))),``).data.value
,r=e.flatMap((e,t)=>{let r=n?.[t]
;return r&&(!e.language||e.language===ae(r.data))?[{entry:e,text:r.text}]:[]})
;return r.length===0?null:M(`fieldset`,{class:`guesses`,children:[M(`legend`,{children:W(`reply.guesses`)}),r.map(({entry:e,text:n})=>M(`div`,{class:`row`,children:[M(`span`,{class:`grow cut`,dir:`auto`,children:[M(`b`,{children:d(e.nick,e.session)}),` `,n]}),M(ot,{label:d(e.nick,e.session),emptyLabel:e.language?``:W(`reply.unknown`),chosen:X(e),onChoose:n=>t(e.session,n)})]},e.session))]})}
var ae=e=>e[`system.language`]?void 0:e[`customer.language_guess`]??e[`system.locale`]
;function ni({session:e,chosen:n,onChoose:r}){let i=t(``)
,{data:a,problem:o}=h(()=>g(`GET /v1/responses`,{query:{session:e,q:i.peek()}}),``,i.value)
,s=a.value?.responses
;return M(`fieldset`,{class:`options`,children:[M(`legend`,{class:`unseen`,children:W(`reply.what`)}),M(O,{name:`response`,value:``,checked:!n,onSelect:()=>r(``),children:W(`reply.typed`)}),M(`input`,{class:`field`,type:`search`,"aria-label":W(`reply.find`),placeholder:W(`reply.find`),onInput:({currentTarget:e})=>i.value=e.value,onKeyDown:e=>e.key===`Enter`&&e.preventDefault()}),M(`div`,{class:`scrolls`,children:[s?.map(({name:e})=>M(O,{name:`response`,value:e,checked:e===n,onSelect:()=>r(e),children:x(e)},e)),s?.length===0&&M(`p`,{class:`soft`,children:Z(`responses.none`)}),o.value&&M(`p`,{class:`soft`,children:rt(o.value)})]})]})}
function ri({audience:e,response:t,isOnly:n}){if(!t||!(t.text||t.file))return null;let{text:r,content:i,file:a,language:o}=t
,c=!!e.language&&!!o&&X(t)!==e.language
,u=e.language===X({language:l.value})
,P=!n&&!u&&!(e.language&&o)
,f=c?W(`reply.untranslated`):P&&W(`reply.default`)
;return M(`div`,{role:`group`,"aria-label":$(e),children:[M(`p`,{children:[M(`b`,{children:$(e)}),` `,f&&M(`span`,{class:`chip untranslated`,children:f})]}),M(`p`,{class:`small-text soft`,children:Z(`responses.seen`,{name:s(d(e.first.nick,e.first.session))})}),M(`div`,{class:`sample`,lang:o,children:[M(le,{text:tt(r,i),markdown:!0}),a&&M(et,{name:a})]})]})}
function ii({entries:e,onStart:n,onClose:r}){let[i,a,o]=ur(e,L)
,s=re(()=>k.now(),[])
,c=st(s)
,l=t(y(c[0]??s))
;return M(E,{title:W(`snooze.title`,{count:i.length}),action:Z(`park.go`),onSubmit:()=>n([...i,...o],{due:new Date(l.value).toISOString()}),onClose:r,children:[M(N,{label:Z(`park.hint`),type:`datetime-local`,required:!0,min:y(s+6e4),max:y(s+ut),value:l.value,onInput:({currentTarget:e})=>l.value=e.value}),M(`div`,{class:`row presets`,children:c.map((e,t)=>M(A,{small:!0,onClick:()=>l.value=y(e),children:j(e,s)},t))}),a&&M(`p`,{class:`soft`,children:a})]})}
var ai=[1,4,24]
,oi=100
,si=36e5
;async function ci(e,t){return!at(e)||e.seq?e:{...await g(`GET /v1/inbox/{session}`,{path:{session:e.session}}).catch(()=>e),selectedSeq:await cn(e,t).catch(()=>0)}}
function e({desk:e}){let{bulk:n}=e
,{value:r}=e.lists.listed
,i=new Set(n.selected.value)
,o=r.filter(({session:e})=>i.has(e))
;z(()=>{!n.isRunning&&o.length<n.selected.peek().length&&(n.selected.value=o.map(({session:e})=>e))
},[r,n.isRunning]);
let s=a.value!==null
;ei(()=>void(s&&cr(e).then(t=>t&&e.lists.refresh())),[s]);
let c=t(!1)
,l=async()=>{c.value=!0,await e.lists.readRest(),await new Promise(e=>setTimeout(e));
let t=U.value===`mine`&&!ie(se.value)
,r=e.lists.listed.value.map(({session:e})=>e).filter(n=>t||!e.isActive(n))
;n.selected.value.length>0&&n.select(r,!0),c.value=!1
}
,[P,f]=li(null)
,p=async t=>{f(null),await n.run(P?.entries??o,U.peek()===`all`?er(t):t),e.lists.refresh()
}
;return M(ti,{children:[o.length>0&&M(`div`,{class:`list-tools`,children:[M(`div`,{class:`row`,children:[M(`b`,{class:`grow`,children:W(`selected`,{count:o.length})}),M(A,{bare:!0,small:!0,onClick:l,children:W(`select.all`)}),M(A,{bare:!0,small:!0,icon:u,iconLabel:W(`select.none`),onClick:()=>n.clear()})]}),M(ui,{entries:o,isBusy:n.isRunning||c.value,onRun:p,onOpen:async e=>f({Dialog:e,entries:e===dr?await Promise.all(o.map(e=>ci(e,n.selectedAt(e)))):o})})]}),P&&M(P.Dialog,{entries:P.entries,tab:e.tab,onRun:p,onStart:async(t,n)=>{f(null),await function(e,t,n){let r=t.map(t=>({entry:e.bulk.asSelected(t)}))
,i={id:D().slice(0,16),plan:n,sessions:t.map(({session:e})=>e)}
;for(let t
 of r)e.tab.set(Y(t.entry.session),t);
return e.tab.set(q,i),sr(e,i,r)}(e,t,n),e.lists.refresh()
},onClose:()=>f(null)}),M(na,{bulk:n,onStop:()=>{n.stop(),lr(e)
},onChange:()=>e.lists.refresh()})]})}
function ui({entries:e,isBusy:t,onRun:n,onOpen:i}){let a=!t&&e.some(({status:e})=>e!==`closed`)
,o=!t&&e.some(({status:e})=>e!==`closed`&&e!==`follow_up`)
;return M(`div`,{class:`row`,role:`group`,"aria-label":W(`actions`),children:[e.some(Q)&&M(A,{small:!0,primary:!0,disabled:t,onClick:()=>i(dr),children:W(`reply`)}),e.some(L)&&M(A,{small:!0,disabled:t,onClick:()=>i(ii),children:Z(`park.go`)}),M(A,{small:!0,disabled:!o,onClick:()=>n(rn),children:W(`take`)}),M(A,{small:!0,disabled:!o,onClick:()=>i(di),children:W(`assign`)}),r().length>0&&M(A,{small:!0,disabled:!o,onClick:()=>i(ea),children:W(`tag`)}),M(A,{small:!0,disabled:!a,onClick:()=>i(ta),children:W(`close`)}),e.every(({inbox:e})=>e)&&M(A,{small:!0,disabled:!a,onClick:()=>n(ln),children:W(`spam`)})]})}
function di({entries:e,onRun:r,onClose:i}){let o=t(``)
,s=_(o.value)
,c=ue(a.value)
,l=n(c,o.value)
,u=a.value?.agents.find(e=>l&&`agent`in l.target&&e.agent===l.target.agent)
,P=e.filter(({inbox:e})=>!e)
,f=P.filter(({status:e})=>e!==`parked`).length
,p=t(0)
,m=u&&f>0?p.value:0
,g=u?ne(u):``
;return M(E,{title:W(`assign.title`,{count:e.length}),action:W(`assign`),disabled:!l,onSubmit:()=>l&&r(on(l,m*si)),onClose:i,children:[M(S,{name:`target`,label:Z(`transfer.to`),emptyText:s,choices:c,text:o.value,onText:e=>o.value=e}),u&&f>0&&M(N,{label:W(`assign.how`),value:String(m),choices:[0,...ai].map(e=>({value:String(e),label:W(e?`assign.keep`:`assign.offer`,{count:e})})),onChange:({currentTarget:e})=>p.value=Number(e.value)}),m>0&&M(`p`,{class:`soft`,children:W(`assign.kept`)}),u&&f<P.length&&M(`p`,{class:`soft`,children:W(`assign.hint`)}),M(`p`,{class:`availability`,role:`status`,children:g||P.length>0&&(!u||f>0&&m===0)&&l?.warning})]})}
function ea({entries:e,onRun:t,onClose:n}){return M(E,{title:W(`tag.title`,{count:e.length}),action:Z(`tags.add`),onSubmit:e=>t(sn(String(e.get(`tag`)))),onClose:n,children:M(N,{name:`tag`,label:W(`tag.name`),choices:r().map(e=>({value:e,label:m(e)}))})})}
function ta({entries:e,onRun:t,onClose:n}){let r=e.filter(({status:e})=>e!==`follow_up`).map(({service:e})=>p(e)?.dispositions??[])
,i=[...new Set(r.flat())].filter(e=>r.every(t=>t.length===0||t.includes(e)))
;return M(E,{title:W(`close.title`,{count:e.length}),action:W(`close`),onSubmit:e=>t(G(String(e.get(`disposition`)??``))),onClose:n,children:[M(`p`,{children:W(`close.hint`)}),i.length>0&&M(N,{name:`disposition`,label:Z(`finish.result`),emptyLabel:W(`close.none`),choices:i.map(e=>({value:e,label:P(e)}))})]})}
function na({bulk:e,onStop:t,onChange:n}){let r=v(null)
,[i,a]=[e.total.value,e.results.value]
,[o,s]=[a.filter(({isDone:e})=>e),a.filter(({isDone:e})=>!e)]
;return z(()=>{document.activeElement?.matches(`body, .list-tools button`)&&r.current?.focus()
},[a]),i===0?null:M(`section`,{ref:r,class:`bulk-results`,"aria-label":W(`results`),tabIndex:-1,children:[M(`div`,{class:`row`,children:[M(`b`,{class:`grow`,role:`status`,children:e.isRunning?W(`results.running`,{number:a.length+1,total:i}):W(`results.done`,{done:o.length,total:i})}),a.some(({isUndoable:e})=>e)?M(A,{small:!0,onClick:()=>e.undo(un).then(n),children:W(`undo`)}):e.isRunning&&M(A,{small:!0,onClick:t,children:W(`results.stop`)}),M(A,{bare:!0,small:!0,icon:u,iconLabel:W(`results.hide`),disabled:e.isRunning,onClick:()=>e.total.value=0})]}),M(`ul`,{children:[...s,...o.slice(0,oi)].map(({entry:{session:e,nick:t},isDone:n,text:r})=>M(`li`,{class:n?``:`failed`,children:[M(n?f:te,{}),M(`span`,{children:[M(`bdi`,{children:d(t,e)}),`: `,r]})]},e))})]})}
export{e as BulkBar};
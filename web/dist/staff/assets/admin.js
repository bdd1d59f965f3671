const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./import-ImportPage.js`,`./shared.js`,`./shared.css`,`./words.js`,`./Notice.js`,`./Sheet.js`,`./NewEntry.js`,`./Link.js`,`./ImportPage.css`,`./audit-AuditPage.js`,`./Versions.js`,`./Loaded.js`,`./Fold.js`,`./Consequences.js`,`./Copy.js`,`./Versions.css`,`./AuditPage.css`,`./privacy-PrivacyPage.js`,`./labels.js`,`./PrivacyPage.css`,`./accounts-Account.js`,`./LinkResult.js`,`./Account.css`,`./accounts-Invite.js`,`./Invite.js`,`./review-Review.js`,`./Review.css`,`./flow-FlowEditor.js`,`./Fields.js`,`./Fields.css`,`./catalog.js`,`./templates.js`,`./Tile.js`,`./Tile.css`,`./edit.js`,`./FlowEditor.css`,`./channel-ChannelSetup.js`,`./EntryForm.js`,`./providers.js`,`./Advice.js`,`./ChannelSetup.css`,`./service-ServicePage.js`,`./Preview.js`,`./Preview.css`,`./setup-Checklist.js`,`./progress.js`,`./Checklist.css`,`./flow-FlowTemplates.js`,`./channel-ChannelTiles.js`,`./channels.js`,`./talk.js`,`./talk.css`,`./channels.css`]))=>i.map(i=>d[i])
;import{$ as e,$r as t,A as n,C as r,Dr as i,Fr as a,Gr as o,Jn as s,Jr as c,Mt as l,Q as u,Qn as d,Qr as f,Sn as p,Tn as m,Tr as h,Tt as g,Ut as _,Vr as v,Vt as ee,Wt as te,Xt as ne,Y as re,Z as ie,Zr as ae,_n as oe,br as se,dr as ce,en as le,er as ue,ft as y,gn as de,gr as et,in as tt,jt as nt,ni as b,nr as rt,on as it,pn as at,pt as x,qr as ot,ri as st,sn as ct,ti as S,ut as lt,vt as ut,w as C,xn as dt,yt as en,z as tn,zr as nn}from"./shared.js";import{a as rn,c as an,i as on,l as sn,n as cn,o as w,r as ln,s as un,t as dn,u as er}from"./Versions.js";import{A as tr,C as nr,D as T,E,F as rr,I as D,N as O,O as ir,P as k,R as ar,T as A,U as or,X as sr,_ as j,a as M,b as N,c as cr,ct as lr,d as P,f as ur,g as dr,i as F,j as I,k as ei,l as L,lt as R,q as ti,r as z,s as ni,st as ri,t as ii,u as ai,w as oi,x as si,z as ci}from"./words.js";import{a as B,i as li,n as ui,r as di,t as V}from"./Link.js";import{t as H}from"./Loaded.js";import{t as U}from"./Notice.js";import{t as W}from"./Sheet.js";import{n as ea,r as ta,t as G}from"./EntryForm.js";import{a as na,i as ra,n as ia,o as aa,r as oa,s as sa}from"./Fold.js";import{n as ca}from"./Copy.js";import{t as K}from"./Advice.js";import{c as la,f as ua,n as da,s as eo}from"./Fields.js";import{n as to,t as no}from"./catalog.js";import{n as ro}from"./progress.js";import{t as io}from"./NewEntry.js";var ao=[{name:`import`,title:`page.import`,load:()=>a(()=>import(`./import-ImportPage.js`),__vite__mapDeps([0,1,2,3,4,5,6,7,8]),import.meta.url)},{name:`audit`,title:`page.audit`,load:()=>a(()=>import(`./audit-AuditPage.js`),__vite__mapDeps([9,1,2,3,7,4,5,10,11,12,13,14,15,16]),import.meta.url)},{name:`privacy`,title:`page.privacy`,load:()=>a(()=>import(`./privacy-PrivacyPage.js`),__vite__mapDeps([17,1,2,3,5,4,18,10,7,11,12,13,14,15,19]),import.meta.url)}]
;function q(e,t){let n=ot(null)
,r=async()=>{let t=await e()
;await nn(navigator.languages,se),n.value=t
}
;return function(e){let{value:i}=n
,a=i!==null&&i!==`failed`
;if(S(()=>{a||r().catch(()=>n.value=`failed`)
},[]),a)return m(i.default,{...e});let o=i?m(U,{kind:`error`,children:R(`page.failed`)}):m(`p`,{class:`soft`,children:R(`loading`)})
;return t?m(W,{title:R(t),children:o}):o}}
var oo=q(()=>a(()=>import(`./accounts-Account.js`),__vite__mapDeps([20,1,2,3,21,14,22]),import.meta.url))
,so=q(()=>a(()=>import(`./accounts-Invite.js`),__vite__mapDeps([23,24,1,2,3,21,14]),import.meta.url))
;function co({agent:e}){return m(b,{children:[m(oo,{agent:e}),!A.value&&m(lo,{agents:[e]}),m(uo,{agent:e})]})}
function lo({agents:e,onDone:t}){let n=v(!1)
,r=v(null)
,{busy:i,error:a,run:o}=y(M)
,s={count:e.length,name:e[0]??``}
,c=async()=>{let t={"If-Match":String(j.peek()),"Idempotency-Key":et()}
,n=await tr(rt(`POST /v1/admin/config/password-resets`,{header:t,body:{agents:e},timeoutMs:dr}))
;r.value=n.passwords,ei(n.version)
}
,l=()=>{r.value&&t?.(),n.value=!1,r.value=null
}
,[u,d]=r.value??[]
;return m(b,{children:[m(g,{small:!0,onClick:()=>n.value=!0,children:R(`agent.reset`,s)}),n.value&&m(en,{title:R(`agent.reset`,s),action:r.value?void 0:R(`agent.resetNow`),disabled:i.value,error:a.value,onSubmit:()=>void o(c),onClose:l,children:[m(`p`,{role:`status`,children:R(r.value?`agent.resetDone`:`agent.resetExplain`,s)}),u&&!d&&m(ca,{text:u.password,label:R(`agent.temporary`)}),d&&m(g,{icon:_,onClick:()=>function(e){let t=e.map(({name:e,password:t})=>`${e.replace(/^[+@-]/,`'$&`)},${t}\r
`)
,n=URL.createObjectURL(new Blob([`name,password\r
`,...t],{type:`text/csv`}))
;Object.assign(document.createElement(`a`),{href:n,download:`passwords.csv`}).click(),setTimeout(()=>URL.revokeObjectURL(n),6e4)
}(r.value??[]),children:R(`agent.download`)})]})]})}
function uo({agent:e}){let t=v(`closed`)
,{busy:n,error:r,run:i}=y(M)
,a=async()=>{await rt(`POST /v1/admin/agents/{agent}/sign-out`,{path:{agent:e}}),t.value=`done`
}
;return m(b,{children:[m(g,{small:!0,onClick:()=>t.value=`asking`,children:R(`agent.signOut`)}),t.value!==`closed`&&m(en,{title:R(`agent.signOut`),action:t.value===`asking`?R(`agent.signOutNow`):void 0,disabled:n.value,error:r.value,onSubmit:()=>void i(a),onClose:()=>t.value=`closed`,children:m(`p`,{role:`status`,children:R(t.value===`asking`?`agent.signOutExplain`:`agent.signOutDone`,{name:e})})})]})}
var es=q(()=>a(()=>import(`./review-Review.js`),__vite__mapDeps([25,1,2,26]),import.meta.url))
,ts=15e3
,ns=20
,J=new lt(async()=>(await s(`GET /v1/admin/integrations`,{})).integrations)
,rs=o(()=>J.data.value?.filter(({status:e})=>e===`failing`).length??0)
;function is(){return m(W,{title:R(`page.integrations`),children:m(H,{resource:J,children:e=>e.length===0?m(`p`,{children:R(`health.none`)}):e.map(e=>{let{kind:t,name:n}=e
;return m(`div`,{class:`admin-status admin-rows`,children:[m(`h2`,{children:m(V,{to:E(t)?{section:t}:{section:t,name:n},children:F({section:t,name:n===t?``:n})})}),m(os,{integration:e})]},`${t} ${n}`)})})})}
function as({section:e,name:t}){let n=(J.data.value??[]).filter(n=>n.kind===e&&(!t||n.name===t))
;return n.length===0?null:m(`section`,{class:`admin-status admin-rows`,"aria-label":R(`health.title`),children:[n.map(t=>m(os,{integration:t,isNamed:e===`push`},t.name)),e===`channel`&&m(ls,{name:t}),e===`channel`&&m(es,{name:t}),(e===`channel`||e===`webhook`)&&m(ds,{name:t})]})}
function os({integration:{kind:e,name:t,status:n,nodes:r},isNamed:i}){let a=v(null)
,{busy:o,error:c,run:l}=y(M)
,u=async()=>{a.value=null,a.value=await s(`POST /v1/admin/integrations/{kind}/{name}/test`,{path:{kind:e,name:t},timeoutMs:dr}),J.load()
}
;return m(b,{children:[m(`div`,{class:`row`,children:[m(`b`,{class:n===`failing`?`failing`:``,children:[i&&`${t}: `,R(`health.${n}`)]}),m(g,{small:!0,"aria-disabled":o.value,"aria-label":R(`health.testLabel`,{name:t}),onClick:()=>void l(u),children:R(`health.test`)})]}),r.map(t=>m(ss,{section:e,...t},t.node)),m(`div`,{role:`status`,children:o.value?R(`health.testing`):a.value&&m(cs,{section:e,...a.value})}),m(ut,{text:c.value})]})}
function ss({node:e,last_success_at:t,last_error:n,circuit_open:r,section:i}){let a=[e,r&&R(`health.open`),t&&R(`health.success`,{time:h(t)}),n&&R(`health.error`,{time:h(n.at)})]
;return m(`p`,{class:`soft`,children:[a.filter(Boolean).join(` · `),` `,n&&m(b,{children:[`(`,m(K,{section:i,text:n.detail}),`)`]})]})}
function cs({stage:e,duration_ms:t,detail:n,findings:r,section:i}){return m(U,{kind:e?`warning`:`info`,children:[e?R(`health.stage.${e}`):R(`health.passed`,{time:t}),` `,m(K,{section:i,text:n}),m(`ul`,{class:`admin-words`,children:r.map(({text:e,fix:t})=>m(`li`,{children:[m(K,{text:e}),` `,t&&m(K,{text:t})]},e))})]})}
function ls({name:e}){let t=lr(()=>s(`GET /v1/channels`,{}),ts,j.value).data.value?.channels.find(t=>t.name===e)
;return t?m(us,{...t}):null}
function us({status:e,last_received_at:t,last_bad_signature_at:n,last_error:r}){return m(b,{children:[e!==`ok`&&m(U,{kind:`warning`,children:[R(`channel.${e}`),`. `,r&&m(K,{text:r.detail}),` `,r?.fix&&m(K,{text:r.fix})]}),t&&m(`p`,{class:`soft`,children:R(`channel.received`,{time:h(t)})}),n&&m(`p`,{class:`soft`,children:R(`channel.badSignature`,{time:h(n)})})]})}
function ds({name:e}){let t=v(!1)
;return m(b,{children:[m(g,{small:!0,"aria-expanded":t.value,onClick:()=>t.value=!t.value,children:R(`failed.title`)}),t.value&&m(ec,{name:e})]})}
function ec({name:e}){let t=x(()=>s(`GET /v1/records`,{query:{undelivered:e,limit:ns}}),e)
;return t.problem.value?.status===403?m(`p`,{children:R(`failed.forbidden`)}):m(H,{resource:t,children:({records:e,cursor:t})=>m(b,{children:[e.length===0&&m(`p`,{children:R(`failed.none`)}),m(`ul`,{class:`admin-words`,children:e.map(({session:e,service:t,started:n})=>m(`li`,{children:m(`a`,{href:u({view:`all`,open:e}),children:`${h(n)} · ${t}`})},e))}),t&&e.length>0&&m(`p`,{class:`soft`,children:R(`failed.newest`,{count:e.length})})]})})}
var Y=30
;function tc({section:e,name:n}){let r=B()
,i=t()
,a=v(``)
,o=N(`agent`)>Y
,s=x(()=>to(`agent`,{q:a.peek()||(N(`agent`)>Y?n:``),limit:Y}),n,`${j} ${a}`)
,c=({values:t},n=`${e}s`)=>ti(t[n]).map(String)
,l=e=>c(e,`roles`).some(e=>/^(agent|bot)$/i.test(e))
,u=no(s.data.value??[],r.entries.value)(`agent`)
,d=e===`queue`?u.filter(l):u
,f=e=>c(e).includes(n)
,h=t=>r.put(t,{...t.values,[`${e}s`]:ua(c(t),n)})
,g=s.data.value&&!o&&N(`sign_in`)===0&&!d.some(f)
,_=R(`members.${e}`)
;return m(`div`,{class:`admin-fields`,children:m(`div`,{class:`admin-field`,role:`group`,"aria-labelledby":i,"aria-describedby":`${i}-notes`,children:[m(`span`,{class:`name`,id:i,children:_}),m(`div`,{children:[m(`div`,{class:`control admin-rows`,children:[o&&m(eo,{label:R(`members.search`),onSearch:e=>a.value=e}),m(H,{resource:s,children:()=>m(`div`,{class:`admin-checks`,children:d.map(e=>m(la,{checked:f(e),onToggle:()=>h(e),children:[e.title,d.some(t=>t!==e&&t.title===e.title)&&` (${e.name})`]},e.name))})})]}),m(`div`,{class:`admin-notes`,id:`${i}-notes`,children:[g&&m(`p`,{class:`warning`,children:[m(p,{size:`small`}),` `,R(`members.none`)]}),m(`p`,{children:[m(oa,{text:R(`members.${e}.about`),lang:document.documentElement.lang}),` `,o&&R(`members.more`,{count:Y})]})]})]})]})})}
var nc=5
;function rc(){let e=un()
,t=x(()=>ir(`service`,{limit:nc,cursor:e.cursors.peek().at(-1)}),``,`${j} ${e.cursor}`)
;return m(b,{children:[m(H,{resource:t,children:({version:e,entries:t})=>t.map(({name:t,values:n})=>{let r={section:`service`,name:t,version:e,base:n}
;return m(`div`,{class:`admin-status admin-rows`,role:`group`,"aria-label":F(r),children:[m(`h2`,{dir:`auto`,children:F(r)}),m(G,{stored:r,only:[`keep`]})]},t)})}),m(w,{pages:e,next:t.data.value?.cursor}),m(`h2`,{children:R(`retention.other`)})]})}
var ic=q(()=>a(()=>import(`./flow-FlowEditor.js`),__vite__mapDeps([27,1,2,28,3,12,7,29,30,4,31,32,33,34,6,35]),import.meta.url))
,ac=q(()=>a(()=>import(`./channel-ChannelSetup.js`),__vite__mapDeps([36,1,2,7,3,4,37,28,12,29,38,14,39,11,40]),import.meta.url))
,oc=q(()=>a(()=>import(`./service-ServicePage.js`),__vite__mapDeps([41,1,2,28,3,12,7,29,37,11,4,6,30,34,31,42,14,43]),import.meta.url))
;function sc({section:e,name:t}){let n=B()
,r={section:e,name:t}
,i=ta(r)
,a=i.data.value
,o=n.find(r)
,s=o?o.values:a?.base
,c=()=>{a&&n.put(a,void 0),t&&!a?.base&&ui({section:e})
}
,l=[`unit`,`privacy`].includes(e)&&oi.value
,u=e===`accounts`&&a?.base?.encryption_key!==void 0
,d=s&&!l&&!u&&m(b,{children:[e===`agent`&&a?.base&&m(co,{agent:t}),m(g,{small:!0,bare:!0,onClick:c,children:R(t?`entry.delete`:`entry.remove`)})]})
;return m(W,{title:t?z(o??a??r):P(e),parent:t&&m(V,{to:{section:e},children:P(e)}),actions:d,children:[!t&&m(ia,{section:e,path:[],schema:k(e)}),e===`privacy`&&m(rc,{}),m(H,{resource:i,children:e=>m(cc,{stored:e})})]})}
function cc({stored:e}){let t=B()
,{section:n,name:r}=e
,i=t.find(e)
,{base:a}=i??e
,o=i?i.values:a
,s=ea(t,e)
;if(!o)return m(lc,{stored:e});if(n===`flow`)return m(ic,{stored:e,values:o,...s});let c=m(b,{children:[e.base&&m(as,{section:n,name:r}),s.errors.filter(({key:e})=>!e).map(({message:e})=>m(U,{kind:`error`,children:m(oa,{text:e,section:n,name:r})},e))]})
;return n===`channel`?m(ac,{stored:e,values:o,status:c}):m(b,{children:[c,(n===`queue`||n===`unit`&&!oi.value)&&m(tc,{section:n,name:r}),n===`service`?m(oc,{stored:e,values:o}):m(G,{stored:e})]})}
function lc({stored:e}){let t=B()
,n=t.find(e)!==void 0
;return e.name&&!n?m(`p`,{children:R(`entry.missing`,{name:e.name})}):m(`div`,{class:`admin-rows`,children:[m(`p`,{children:R(n?`entry.deleted`:`entry.notSetUp`)}),m(g,{onClick:()=>n?t.revert(e,[]):t.put(e,{}),children:R(n?`entry.keep`:`entry.setUp`)})]})}
var uc=[{name:`home`,Icon:ee,ids:[`page:`]},{name:`chat`,Icon:l,ids:[`service`,`hours`,`push`,`service_defaults`]},{name:`channels`,Icon:it,ids:[`channel`,`mail`,`messaging`]},{name:`team`,Icon:tt,ids:[`agent`,`page:import`,`accounts`,`sign_in`]},{name:`routing`,Icon:oe,ids:[`queue`,`skill`,`workbin`,`routing`]},{name:`automation`,Icon:nt,ids:[`flow`,`bot`,`model`]},{name:`content`,Icon:de,ids:[`tag`,`link:articles`,`knowledge`,`link:responses`]},{name:`integrations`,Icon:ne,ids:[`page:integrations`,`webhook`,`key`,`crm_link`,`gms`]},{name:`privacy`,Icon:dt,ids:[`privacy`,`page:privacy`,`mask`,`page:audit`]},{name:`settings`,Icon:at,ids:[`page:versions`,`unit`,`contacts`,`reports`,`storage`]}]
;function dc(){let t=(e,t)=>({id:`page:${e}`,title:R(t),to:e?{page:e}:{}})
;return[...(O.data.value?.[`x-order`]??[]).map(e=>({id:e,title:P(e),to:{section:e}})),...ao.map(({name:e,title:n})=>t(e,n)),t(``,`page.home`),t(`versions`,`page.versions`),t(`integrations`,`page.integrations`),{id:`link:articles`,title:R(`nav.articles`),to:{},href:`${e(`responses`)}?tab=articles`},{id:`link:responses`,title:R(`nav.responses`),to:{},href:e(`responses`)}]}
function X(){let e=dc()
,t=uc.flatMap(({ids:e})=>e)
;return uc.map(({name:n,Icon:r,ids:i})=>{let a=n===`settings`?e.filter(({id:e})=>!t.includes(e)):[]
;return{name:n,Icon:r,places:[...i.flatMap(t=>e.filter(e=>e.id===t)),...a]}})}
function Z({id:e}){let{page:t=``,section:n}=C.value
;return e===(t||!n?`page:${t}`:n)}
var el=q(()=>a(()=>import(`./setup-Checklist.js`),__vite__mapDeps([44,1,2,3,7,11,4,13,12,28,29,6,45,24,21,14,42,43,46]),import.meta.url))
;function tl(){let e=j.value
,t=x(async()=>e>1?rn(e):null,String(e)).data.value
,n=!A.value&&N(`service`)>0
,r=n?ro.value!==null:!A.value
,i=m(g,{small:!0,bare:!0,onClick:()=>ro.value=r?null:`team`,children:R(r?`home.hide`:`home.show`)})
;return m(W,{title:R(r?`home.steps`:`page.home`),actions:n&&i,children:[T.value<4&&m(U,{kind:`warning`,children:[R(T.value<3?`level.low`:`level.previous`),` `,m(V,{to:{section:`storage`},children:P(`storage`)})]}),t&&m(dn,{detail:t}),m(r?el:nl,{}),t&&!r&&m(b,{children:[m(`h2`,{children:R(`home.latest`)}),m(`p`,{children:[m(V,{to:{page:`versions`,version:String(e)},children:R(`versions.number`,{version:e})}),` `,m(`span`,{class:`soft`,children:[on(t.author),t.note].filter(Boolean).join(` · `)})]}),m(er,{changes:t.changes,count:t.change_count})]})]})}
function nl(){return m(`ul`,{class:`admin-tasks`,children:X().map(({name:e,Icon:t,places:[n]})=>e!==`home`&&n&&m(`li`,{children:m(V,{to:n.to,children:[m(t,{size:`large`}),m(`b`,{children:R(`area.${e}`)}),m(`span`,{class:`soft`,children:R(`area.${e}.about`)})]})},e))})}
var rl={flow:q(()=>a(()=>import(`./flow-FlowTemplates.js`),__vite__mapDeps([47,1,2,30,3,7,32,33,6,31]),import.meta.url)),channel:q(()=>a(()=>import(`./channel-ChannelTiles.js`),__vite__mapDeps([48,1,2,49,50,51,52,30,3,7,32,33,6,38]),import.meta.url))}
,il=10
,al=({base:e,values:t})=>R(t?e?`state.changed`:`state.new`:`state.deleted`)
;function ol({section:e}){let t=B()
,n=v(``)
,i=v(!1)
,a=v([])
,o=un()
,s=x(()=>ir(e,{q:n.peek(),cursor:o.cursors.peek().at(-1)}),e,JSON.stringify([j.value,n.value,o.cursor]))
,c=t.entries.value.filter(t=>t.section===e&&!t.base)
,{field:l}=C.value
,u=s.data.value?.total===1&&c.length===0&&!n.value&&s.data.value.entries[0]?.name
;S(()=>{l&&u&&r({name:u})
},[l,u]);
let d=e===`agent`&&!A.value
,f=e=>{o.cursors.value=[],n.value=e
}
,p=rl[e]
,h=!p||n.value!==``||N(e)>il
,_=!p&&m(g,{small:!0,icon:ct,onClick:()=>i.value=!0,children:R(`list.new`)})
;return m(W,{title:P(e),actions:m(b,{children:[_,e===`agent`&&m(so,{primary:!0})]}),children:[m(ia,{section:e,path:[],schema:k(e)}),l&&m(U,{children:R(`list.choose`,{label:L(e,l.split(`.`))})}),h&&m(`div`,{class:`row wrap admin-search`,children:[m(eo,{label:R(`list.search`),onSearch:f}),m(`span`,{class:`soft grow`,role:`status`,children:s.data.value&&R(`list.count`,{count:s.data.value.total})}),a.value.length>0&&m(lo,{agents:a.value,onDone:()=>a.value=[]})]}),m(H,{resource:s,children:({entries:t})=>{let r=[...c.filter(({name:e})=>!t.some(t=>t.name===e)),...t]
;return r.length===0?h&&m(`p`,{children:R(n.value?`list.noMatch`:`list.empty`)}):m(sl,{section:e,rows:r,selected:d?a:void 0})}}),m(w,{pages:o,next:s.data.value?.cursor}),p&&m(p,{}),i.value&&m(io,{section:e,onClose:()=>i.value=!1})]})}
function sl({section:e,rows:t,selected:n}){let r=B()
,i=si(e)
,a=da(i,or(i,void 0)).filter(({name:t})=>!cr(e,[t]))
,{field:o}=C.value
,s=t.map(({name:e})=>e)
,c=new Set(n?.value)
,l=s.every(e=>c.has(e))
;return m(`table`,{class:`admin-table admin-entries`,children:[m(`thead`,{children:m(`tr`,{children:[n&&m(`td`,{children:m(`input`,{type:`checkbox`,"aria-label":R(`list.selectAll`),checked:l,onChange:()=>{let e=[...c].filter(e=>!s.includes(e))
;n&&(n.value=l?e:[...e,...s])
}})}),m(`th`,{children:R(`list.name`)}),a.map(({name:t})=>m(`th`,{children:L(e,[t])},t))]})}),m(`tbody`,{children:t.map(({name:t,values:i})=>{let s=r.find({section:e,name:t})
;return m(`tr`,{children:[n&&m(`td`,{children:m(`input`,{type:`checkbox`,"aria-label":R(`list.select`,{name:t}),checked:c.has(t),onChange:()=>n.value=ua(n.value,t)})}),m(`th`,{scope:`row`,children:[m(V,{to:{section:e,name:t,...o&&{field:o}},children:z(s??{section:e,name:t,values:i})}),` `,s&&m(`span`,{class:`chip`,children:al(s)}),e===`agent`&&m(`p`,{class:`soft small-text`,children:[...new Set([t,i?.email??t])].join(` · `)})]}),a.map(({name:e,schema:t})=>{let n=sr(s?.values??i,e)??ci(t)
;return m(`td`,{children:n===void 0?``:ur(t,n)},e)})]},t)})})]})}
var cl={unit:`business units divisions departments subsidiary tenants Geschäftsbereich Einheiten Abteilung Mandant`,queue:`departments groups Abteilung Gruppe`,workbin:`workbins snoozed parked`,flow:`menu buttons workflow chatbot Menü`,agent:`users staff colleagues invite Benutzer Mitarbeiter einladen`,hours:`business working office schedule Geschäftszeiten`,service:`website snippet embed install code Webseite einbinden`,channel:`WhatsApp Telegram SMS Twilio Facebook Messenger Instagram WeChat Apple mailbox Postfach`,"page:privacy":`erase forget remove delete customer GDPR Kunden löschen vergessen`,"service.appearance.accent":`colour theme`,"service.ask_rating":`CSAT feedback`,"service.leave_message":`offline away`,"accounts.notify":`notifications digest alerts`,"accounts.second_factor":`2FA MFA two-factor`,sign_in:`SSO single sign-on`}
,ll=12
;function ul(){let e=O.data.value??{}
,t=X().flatMap(({name:e,places:t})=>t.map(t=>({...t,context:R(`area.${e}`),words:[t.id,na(t.id,[]),k(t.id).description]})))
,n=aa(e).filter(({section:e,path:t})=>!cr(e,t)).map(t=>{let{section:n,path:r}=t
,i=sa(e,t)
,a=[n,...r].join(`.`)
;return{id:a,title:L(n,r),to:ra(t),context:[P(n),ai(n,r.slice(0,-1))].filter(Boolean).join(` › `),words:[a,na(n,r),i.description,ni(i[`x-group`]??``),...ar(i).map(ii)]}})
;return[...t,...n]}
function dl(e){let t=n(e).trim()
,r=(...e)=>{let r=n(e.join(` `))
;return t.split(/\s+/).every(e=>r.includes(e))}
,i=({id:e,title:i,context:a})=>[n(i)===t,r(i),r(i,a,cl[e]),!0].indexOf(!0)
;return ul().filter(({id:e,title:t,context:n,words:i})=>r(t,n,cl[e],...i)).sort((e,t)=>i(e)-i(t))}
function eu({query:e}){let t=dl(e)
;return m(b,{children:[m(`p`,{class:`soft small-text`,role:`status`,children:t.length>0?R(`reference.found`,{shown:Math.min(ll,t.length),count:t.length}):R(`search.none`)}),m(`ul`,{class:`admin-results`,children:t.slice(0,ll).map(({id:e,title:t,context:n,to:r,href:i})=>m(`li`,{children:m(V,{to:i??r,children:[m(`span`,{children:t}),` `,m(`span`,{class:`soft small-text`,children:n})]})},e))})]})}
var tu=100
;function nu(){let e=v(!1)
,t=v(``)
,n=ae(null)
;return f(()=>{e.value=!1,t.value=``
},[C.value]),m(`nav`,{ref:n,class:`admin-nav ${e.value?`expanded`:``}`,"aria-label":R(`title`),onKeyDown:e=>{let r=[...n.current?.querySelectorAll(`[type=search], .admin-results a`)??[]]
,i=r.indexOf(e.target)
;if(!(i<0||e.isComposing)){if(e.key===`ArrowDown`)r[i+1]?.focus();
else if(e.key===`ArrowUp`)r[i-1]?.focus();
else if(e.key===`Enter`&&i===0)r[1]?.click();
else if(e.key===`Escape`)t.value=``,r[0]?.focus();
else return;e.preventDefault()
}},children:[m(`div`,{class:`row`,children:[m(g,{bare:!0,class:`admin-menu`,icon:le,"aria-expanded":e.value,onClick:()=>e.value=!e.value,children:R(`nav.menu`)}),m(`input`,{type:`search`,class:`field`,maxLength:tu,"aria-label":R(`search.label`),placeholder:R(`search.label`),value:t.value,onInput:({currentTarget:e})=>t.value=e.value})]}),t.value.trim()?m(eu,{query:t.value}):m(ru,{}),m(la,{checked:D.value,onToggle:()=>D.value=!D.value,children:R(`nav.technical`)})]})}
function ru(){let e=rs.value
;return m(`ul`,{class:`admin-areas`,children:X().map(({name:t,Icon:n,places:r})=>m(`li`,{class:r.some(Z)?`open`:``,children:[m(V,{to:r[0]?.to??{},"aria-current":r.length===1&&r.some(Z)?`page`:void 0,children:[m(n,{}),m(`span`,{class:`cut grow`,children:R(`area.${t}`)}),` `,t===`integrations`&&e>0&&m(`b`,{class:`failing small-text`,children:R(`health.count`,{count:e})})]}),r.length>1&&m(`ul`,{children:r.map(e=>m(iu,{place:e},e.id))})]},t))})}
function iu({place:e}){let{id:t,title:n,to:r,href:i}=e
,a=B().entries.value.some(({section:e})=>e===t)
;return m(`li`,{children:m(V,{to:i??r,"aria-current":Z(e)?`page`:void 0,children:[m(`span`,{class:`cut grow`,children:n}),` `,a&&m(`span`,{class:`unseen`,children:R(`state.changed`)}),a?m(te,{size:`small`}):m(`span`,{class:`soft small-text`,children:!E(t)&&N(t)||``})]})})}
var au=15e3
,Q=3
;function ou(){let e=lr(()=>s(`GET /v1/admin/retention`,{}),au,j.value).data.value
,t=(e?.rules??[]).flatMap(({pending:e,...t})=>e?[{...t,...e}]:[])
;return t.length===0&&!e?.paused?null:m(`section`,{class:`admin-banner`,"aria-label":R(`retention.title`),children:[e?.paused&&m(`p`,{children:[R(`retention.paused`),` `,m(V,{to:{page:`privacy`},children:R(`page.privacy`)})]}),t.slice(0,Q).map(({kind:e,service:t,keep:n,effective_at:r})=>m(`p`,{children:[R(`retention.${e}`,{service:z({section:`service`,name:t??``}),keep:ur({"x-kind":`duration`},n),time:i(r)}),` `,m(V,{to:t?{section:`service`,name:t,field:`keep`}:{section:`privacy`},children:R(`retention.review`)})]},`${e} ${t}`)),t.length>Q&&m(V,{to:{page:`privacy`},children:R(`words.more`,{count:t.length-Q})})]})}
var su=new Map(ao.map(({name:e,title:t,load:n})=>[e,q(n,t)]))
;function cu({who:e}){let t=c(()=>new tn(e,{store:new ce(`sessionStorage`,`holdfast.admin.`),onFrame(){}}),[])
,n=c(()=>new di(e.agent),[])
;S(()=>(t.start(),()=>t.stop()),[]),S(()=>d.value?nr():void 0,[d.value]);
let r=d.value&&I.problem.value?.status!==403
;return m(li.Provider,{value:n,children:m(ie,{page:`admin`,socket:t,status:r&&m(lu,{}),children:r&&I.data.value&&O.data.value?m(uu,{}):m(`main`,{class:`admin denied`,children:m(W,{title:R(`title`),children:r?m(H,{resource:I.data.value?O:I,children:()=>null}):m(U,{kind:`error`,children:R(`notAdmin`)})})})})})}
function lu(){return I.data.value?m(`span`,{class:`cut`,children:[R(`status.version`,{version:j.value}),A.value&&` · ${R(`status.readOnly`)}`]}):null}
function uu(){let e=B()
;return S(()=>e.start(),[]),S(()=>void rr.load(),[j.value]),S(()=>void J.load(),[j.value]),S(()=>ri(J,ts),[]),m(`main`,{class:`admin`,children:[m(nu,{}),m(`div`,{class:`admin-page`,children:[T.value>=3&&m(ou,{}),m(`div`,{class:`admin-work`,children:m(du,{})}),m(sn,{})]}),m(an,{})]})}
function du(){let{page:e,version:t,section:n,name:r=``}=C.value
,i=B().generation.value
,a=su.get(e??``)
;return a?m(a,{}):e===`integrations`?m(is,{}):e===`versions`?t?m(cn,{version:Number(t)},t):m(ln,{}):!n||!k(n)[`x-kind`]?m(tl,{}):!r&&!E(n)?m(ol,{section:n},n):m(sc,{section:n,name:E(n)?``:r},`${n} ${r} ${i}`)}
var $=document.getElementById(`page`)
;await nn(navigator.languages,se),$&&st(m(function(){let e=ue.value
;return e?m(cu,{who:e},e.agent):m(re,{})},{}),$);

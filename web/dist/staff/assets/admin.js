const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./import-ImportPage.js`,`./shared.js`,`./shared.css`,`./words.js`,`./Notice.js`,`./Sheet.js`,`./NewEntry.js`,`./Link.js`,`./ImportPage.css`,`./audit-AuditPage.js`,`./Versions.js`,`./Loaded.js`,`./Fold.js`,`./Consequences.js`,`./Copy.js`,`./Versions.css`,`./AuditPage.css`,`./privacy-PrivacyPage.js`,`./labels.js`,`./PrivacyPage.css`,`./accounts-Account.js`,`./LinkResult.js`,`./Account.css`,`./accounts-Invite.js`,`./Invite.js`,`./review-Review.js`,`./Review.css`,`./flow-FlowEditor.js`,`./Fields.js`,`./Fields.css`,`./catalog.js`,`./templates.js`,`./Tile.js`,`./Tile.css`,`./edit.js`,`./FlowEditor.css`,`./channel-ChannelSetup.js`,`./EntryForm.js`,`./providers.js`,`./Advice.js`,`./ChannelSetup.css`,`./service-ServicePage.js`,`./Preview.js`,`./Preview.css`,`./setup-Checklist.js`,`./progress.js`,`./Checklist.css`,`./flow-FlowTemplates.js`,`./channel-ChannelTiles.js`,`./channels.js`,`./talk.js`,`./talk.css`,`./channels.css`]))=>i.map(i=>d[i])
;import{$r as e,C as t,Cn as n,Dr as r,En as i,J as a,Lr as o,Mt as s,Q as c,R as l,S as u,Sn as d,Sr as f,Tt as p,Ur as m,Ut as h,Vr as g,Vt as _,Wt as v,X as ee,Xn as y,Xr as te,Xt as ne,Yr as re,Z as ie,_n as ae,ai as oe,an as se,cn as ce,ei as le,en as ue,er as b,ft as x,ii as S,ir as de,jt as et,k as C,kr as tt,mn as nt,nr as rt,pr as it,pt as w,qr as at,ri as T,sn as ot,ti as st,ut as ct,vn as lt,vr as ut,vt as dt,yt as en}from"./shared.js";import{a as tn,c as nn,i as rn,l as an,n as on,o as sn,r as cn,s as ln,t as un,u as dn}from"./Versions.js";import{A as er,C as tr,D as E,E as D,F as nr,I as O,N as k,O as rr,P as A,R as ir,T as j,U as ar,X as or,_ as M,a as N,b as P,c as sr,ct as cr,d as F,f as lr,g as ur,i as I,j as L,k as dr,l as R,lt as z,q as ei,r as B,s as ti,st as ni,t as ri,u as ii,w as ai,x as oi,z as si}from"./words.js";import{a as V,i as ci,n as li,r as ui,t as H}from"./Link.js";import{t as U}from"./Loaded.js";import{t as W}from"./Notice.js";import{t as G}from"./Sheet.js";import{n as di,r as ea,t as K}from"./EntryForm.js";import{a as ta,i as na,n as ra,o as ia,r as aa,s as oa}from"./Fold.js";import{n as sa}from"./Copy.js";import{t as q}from"./Advice.js";import{c as ca,f as la,n as ua,s as da}from"./Fields.js";import{n as eo,t as to}from"./catalog.js";import{n as no}from"./progress.js";import{t as ro}from"./NewEntry.js";var io=[{name:`import`,title:`page.import`,load:()=>o(()=>import(`./import-ImportPage.js`),__vite__mapDeps([0,1,2,3,4,5,6,7,8]),import.meta.url)},{name:`audit`,title:`page.audit`,load:()=>o(()=>import(`./audit-AuditPage.js`),__vite__mapDeps([9,1,2,3,7,4,5,10,11,12,13,14,15,16]),import.meta.url)},{name:`privacy`,title:`page.privacy`,load:()=>o(()=>import(`./privacy-PrivacyPage.js`),__vite__mapDeps([17,1,2,3,5,4,18,10,7,11,12,13,14,15,19]),import.meta.url)}]
;function J(e,t){let n=re(null)
,r=async()=>{let t=await e()
;await g(navigator.languages,f),n.value=t
}
;return function(e){let{value:a}=n
,o=a!==null&&a!==`failed`
;if(T(()=>{o||r().catch(()=>n.value=`failed`)
},[]),o)return i(a.default,{...e});let s=a?i(W,{kind:`error`,children:z(`page.failed`)}):i(`p`,{class:`soft`,children:z(`loading`)})
;return t?i(G,{title:z(t),children:s}):s}}
var ao=J(()=>o(()=>import(`./accounts-Account.js`),__vite__mapDeps([20,1,2,3,21,14,22]),import.meta.url))
,oo=J(()=>o(()=>import(`./accounts-Invite.js`),__vite__mapDeps([23,24,1,2,3,21,14]),import.meta.url))
;function so({agent:e}){return i(S,{children:[i(ao,{agent:e}),!j.value&&i(co,{agents:[e]}),i(lo,{agent:e})]})}
function co({agents:e,onDone:t}){let n=m(!1)
,r=m(null)
,{busy:a,error:o,run:s}=x(N)
,c={count:e.length,name:e[0]??``}
,l=async()=>{let t={"If-Match":String(M.peek()),"Idempotency-Key":ut()}
,n=await er(de(`POST /v1/admin/config/password-resets`,{header:t,body:{agents:e},timeoutMs:ur}))
;r.value=n.passwords,dr(n.version)
}
,u=()=>{r.value&&t?.(),n.value=!1,r.value=null
}
,[d,f]=r.value??[]
;return i(S,{children:[i(p,{small:!0,onClick:()=>n.value=!0,children:z(`agent.reset`,c)}),n.value&&i(en,{title:z(`agent.reset`,c),action:r.value?void 0:z(`agent.resetNow`),disabled:a.value,error:o.value,onSubmit:()=>void s(l),onClose:u,children:[i(`p`,{role:`status`,children:z(r.value?`agent.resetDone`:`agent.resetExplain`,c)}),d&&!f&&i(sa,{text:d.password,label:z(`agent.temporary`)}),f&&i(p,{icon:h,onClick:()=>function(e){let t=e.map(({name:e,password:t})=>`${e.replace(/^[+@-]/,`'$&`)},${t}\r
`)
,n=URL.createObjectURL(new Blob([`name,password\r
`,...t],{type:`text/csv`}))
;Object.assign(document.createElement(`a`),{href:n,download:`passwords.csv`}).click(),setTimeout(()=>URL.revokeObjectURL(n),6e4)
}(r.value??[]),children:z(`agent.download`)})]})]})}
function lo({agent:e}){let t=m(`closed`)
,{busy:n,error:r,run:a}=x(N)
,o=async()=>{await de(`POST /v1/admin/agents/{agent}/sign-out`,{path:{agent:e}}),t.value=`done`
}
;return i(S,{children:[i(p,{small:!0,onClick:()=>t.value=`asking`,children:z(`agent.signOut`)}),t.value!==`closed`&&i(en,{title:z(`agent.signOut`),action:t.value===`asking`?z(`agent.signOutNow`):void 0,disabled:n.value,error:r.value,onSubmit:()=>void a(o),onClose:()=>t.value=`closed`,children:i(`p`,{role:`status`,children:z(t.value===`asking`?`agent.signOutExplain`:`agent.signOutDone`,{name:e})})})]})}
var uo=J(()=>o(()=>import(`./review-Review.js`),__vite__mapDeps([25,1,2,26]),import.meta.url))
,es=15e3
,ts=20
,Y=new ct(async()=>(await y(`GET /v1/admin/integrations`,{})).integrations)
,ns=at(()=>Y.data.value?.filter(({status:e})=>e===`failing`).length??0)
;function rs(){return i(G,{title:z(`page.integrations`),children:i(U,{resource:Y,children:e=>e.length===0?i(`p`,{children:z(`health.none`)}):e.map(e=>{let{kind:t,name:n}=e
;return i(`div`,{class:`admin-status admin-rows`,children:[i(`h2`,{children:i(H,{to:D(t)?{section:t}:{section:t,name:n},children:I({section:t,name:n===t?``:n})})}),i(as,{integration:e})]},`${t} ${n}`)})})})}
function is({section:e,name:t}){let n=(Y.data.value??[]).filter(n=>n.kind===e&&(!t||n.name===t))
;return n.length===0?null:i(`section`,{class:`admin-status admin-rows`,"aria-label":z(`health.title`),children:[n.map(t=>i(as,{integration:t,isNamed:e===`push`},t.name)),e===`channel`&&i(cs,{name:t}),e===`channel`&&i(uo,{name:t}),(e===`channel`||e===`webhook`)&&i(us,{name:t})]})}
function as({integration:{kind:e,name:t,status:n,nodes:r},isNamed:a}){let o=m(null)
,{busy:s,error:c,run:l}=x(N)
,u=async()=>{o.value=null,o.value=await y(`POST /v1/admin/integrations/{kind}/{name}/test`,{path:{kind:e,name:t},timeoutMs:ur}),Y.load()
}
;return i(S,{children:[i(`div`,{class:`row`,children:[i(`b`,{class:n===`failing`?`failing`:``,children:[a&&`${t}: `,z(`health.${n}`)]}),i(p,{small:!0,"aria-disabled":s.value,"aria-label":z(`health.testLabel`,{name:t}),onClick:()=>void l(u),children:z(`health.test`)})]}),r.map(t=>i(os,{section:e,...t},t.node)),i(`div`,{role:`status`,children:s.value?z(`health.testing`):o.value&&i(ss,{section:e,...o.value})}),i(dt,{text:c.value})]})}
function os({node:e,last_success_at:t,last_error:n,circuit_open:a,section:o}){let s=[e,a&&z(`health.open`),t&&z(`health.success`,{time:r(t)}),n&&z(`health.error`,{time:r(n.at)})]
;return i(`p`,{class:`soft`,children:[s.filter(Boolean).join(` · `),` `,n&&i(S,{children:[`(`,i(q,{section:o,text:n.detail}),`)`]})]})}
function ss({stage:e,duration_ms:t,detail:n,findings:r,section:a}){return i(W,{kind:e?`warning`:`info`,children:[e?z(`health.stage.${e}`):z(`health.passed`,{time:t}),` `,i(q,{section:a,text:n}),i(`ul`,{class:`admin-words`,children:r.map(({text:e,fix:t})=>i(`li`,{children:[i(q,{text:e}),` `,t&&i(q,{text:t})]},e))})]})}
function cs({name:e}){let t=cr(()=>y(`GET /v1/channels`,{}),es,M.value).data.value?.channels.find(t=>t.name===e)
;return t?i(ls,{...t}):null}
function ls({status:e,last_received_at:t,last_bad_signature_at:n,last_error:a}){return i(S,{children:[e!==`ok`&&i(W,{kind:`warning`,children:[z(`channel.${e}`),`. `,a&&i(q,{text:a.detail}),` `,a?.fix&&i(q,{text:a.fix})]}),t&&i(`p`,{class:`soft`,children:z(`channel.received`,{time:r(t)})}),n&&i(`p`,{class:`soft`,children:z(`channel.badSignature`,{time:r(n)})})]})}
function us({name:e}){let t=m(!1)
;return i(S,{children:[i(p,{small:!0,"aria-expanded":t.value,onClick:()=>t.value=!t.value,children:z(`failed.title`)}),t.value&&i(ds,{name:e})]})}
function ds({name:e}){let t=w(()=>y(`GET /v1/records`,{query:{undelivered:e,limit:ts}}),e)
;return t.problem.value?.status===403?i(`p`,{children:z(`failed.forbidden`)}):i(U,{resource:t,children:({records:e,cursor:t})=>i(S,{children:[e.length===0&&i(`p`,{children:z(`failed.none`)}),i(`ul`,{class:`admin-words`,children:e.map(({session:e,service:t,started:n})=>i(`li`,{children:i(`a`,{href:ie({view:`all`,open:e}),children:`${r(n)} · ${t}`})},e))}),t&&e.length>0&&i(`p`,{class:`soft`,children:z(`failed.newest`,{count:e.length})})]})})}
var X=30
;function ec({section:e,name:t}){let r=V()
,a=st()
,o=m(``)
,s=P(`agent`)>X
,c=w(()=>eo(`agent`,{q:o.peek()||(P(`agent`)>X?t:``),limit:X}),t,`${M} ${o}`)
,l=({values:t},n=`${e}s`)=>ei(t[n]).map(String)
,u=e=>l(e,`roles`).some(e=>/^(agent|bot)$/i.test(e))
,d=to(c.data.value??[],r.entries.value)(`agent`)
,f=e===`queue`?d.filter(u):d
,p=e=>l(e).includes(t)
,h=n=>r.put(n,{...n.values,[`${e}s`]:la(l(n),t)})
,g=c.data.value&&!s&&P(`sign_in`)===0&&!f.some(p)
,_=z(`members.${e}`)
;return i(`div`,{class:`admin-fields`,children:i(`div`,{class:`admin-field`,role:`group`,"aria-labelledby":a,"aria-describedby":`${a}-notes`,children:[i(`span`,{class:`name`,id:a,children:_}),i(`div`,{children:[i(`div`,{class:`control admin-rows`,children:[s&&i(da,{label:z(`members.search`),onSearch:e=>o.value=e}),i(U,{resource:c,children:()=>i(`div`,{class:`admin-checks`,children:f.map(e=>i(ca,{checked:p(e),onToggle:()=>h(e),children:[e.title,f.some(t=>t!==e&&t.title===e.title)&&` (${e.name})`]},e.name))})})]}),i(`div`,{class:`admin-notes`,id:`${a}-notes`,children:[g&&i(`p`,{class:`warning`,children:[i(n,{size:`small`}),` `,z(`members.none`)]}),i(`p`,{children:[i(aa,{text:z(`members.${e}.about`),lang:document.documentElement.lang}),` `,s&&z(`members.more`,{count:X})]})]})]})]})})}
var tc=5
;function nc(){let e=ln()
,t=w(()=>rr(`service`,{limit:tc,cursor:e.cursors.peek().at(-1)}),``,`${M} ${e.cursor}`)
;return i(S,{children:[i(U,{resource:t,children:({version:e,entries:t})=>t.map(({name:t,values:n})=>{let r={section:`service`,name:t,version:e,base:n}
;return i(`div`,{class:`admin-status admin-rows`,role:`group`,"aria-label":I(r),children:[i(`h2`,{dir:`auto`,children:I(r)}),i(K,{stored:r,only:[`keep`]})]},t)})}),i(sn,{pages:e,next:t.data.value?.cursor}),i(`h2`,{children:z(`retention.other`)})]})}
var rc=J(()=>o(()=>import(`./flow-FlowEditor.js`),__vite__mapDeps([27,1,2,28,3,12,7,29,30,4,31,32,33,34,6,35]),import.meta.url))
,ic=J(()=>o(()=>import(`./channel-ChannelSetup.js`),__vite__mapDeps([36,1,2,7,3,4,37,28,12,29,38,14,39,11,40]),import.meta.url))
,ac=J(()=>o(()=>import(`./service-ServicePage.js`),__vite__mapDeps([41,1,2,28,3,12,7,29,37,11,4,6,30,34,31,42,14,43]),import.meta.url))
;function oc({section:e,name:t}){let n=V()
,r={section:e,name:t}
,a=ea(r)
,o=a.data.value
,s=n.find(r)
,c=s?s.values:o?.base
,l=()=>{o&&n.put(o,void 0),t&&!o?.base&&li({section:e})
}
,u=[`unit`,`privacy`].includes(e)&&ai.value
,d=e===`accounts`&&o?.base?.encryption_key!==void 0
,f=c&&!u&&!d&&i(S,{children:[e===`agent`&&o?.base&&i(so,{agent:t}),i(p,{small:!0,bare:!0,onClick:l,children:z(t?`entry.delete`:`entry.remove`)})]})
;return i(G,{title:t?B(s??o??r):F(e),parent:t&&i(H,{to:{section:e},children:F(e)}),actions:f,children:[!t&&i(ra,{section:e,path:[],schema:A(e)}),e===`privacy`&&i(nc,{}),i(U,{resource:a,children:e=>i(sc,{stored:e})})]})}
function sc({stored:e}){let t=V()
,{section:n,name:r}=e
,a=t.find(e)
,{base:o}=a??e
,s=a?a.values:o
,c=di(t,e)
;if(!s)return i(cc,{stored:e});if(n===`flow`)return i(rc,{stored:e,values:s,...c});let l=i(S,{children:[e.base&&i(is,{section:n,name:r}),c.errors.filter(({key:e})=>!e).map(({message:e})=>i(W,{kind:`error`,children:i(aa,{text:e,section:n,name:r})},e))]})
;return n===`channel`?i(ic,{stored:e,values:s,status:l}):i(S,{children:[l,(n===`queue`||n===`unit`&&!ai.value)&&i(ec,{section:n,name:r}),n===`service`?i(ac,{stored:e,values:s}):i(K,{stored:e})]})}
function cc({stored:e}){let t=V()
,n=t.find(e)!==void 0
;return e.name&&!n?i(`p`,{children:z(`entry.missing`,{name:e.name})}):i(`div`,{class:`admin-rows`,children:[i(`p`,{children:z(n?`entry.deleted`:`entry.notSetUp`)}),i(p,{onClick:()=>n?t.revert(e,[]):t.put(e,{}),children:z(n?`entry.keep`:`entry.setUp`)})]})}
var lc=[{name:`home`,Icon:_,ids:[`page:`]},{name:`chat`,Icon:s,ids:[`service`,`hours`,`push`,`service_defaults`]},{name:`channels`,Icon:ot,ids:[`channel`,`mail`,`messaging`]},{name:`team`,Icon:se,ids:[`agent`,`page:import`,`accounts`,`sign_in`]},{name:`routing`,Icon:lt,ids:[`queue`,`skill`,`workbin`,`routing`]},{name:`automation`,Icon:et,ids:[`flow`,`bot`,`model`]},{name:`content`,Icon:ae,ids:[`tag`,`link:articles`,`knowledge`,`link:responses`]},{name:`integrations`,Icon:ne,ids:[`page:integrations`,`webhook`,`key`,`crm_link`,`gms`]},{name:`privacy`,Icon:d,ids:[`privacy`,`page:privacy`,`mask`,`page:audit`]},{name:`settings`,Icon:nt,ids:[`page:versions`,`unit`,`contacts`,`reports`,`storage`]}]
;function uc(){let e=(e,t)=>({id:`page:${e}`,title:z(t),to:e?{page:e}:{}})
;return[...(k.data.value?.[`x-order`]??[]).map(e=>({id:e,title:F(e),to:{section:e}})),...io.map(({name:t,title:n})=>e(t,n)),e(``,`page.home`),e(`versions`,`page.versions`),e(`integrations`,`page.integrations`),{id:`link:articles`,title:z(`nav.articles`),to:{},href:`${c(`responses`)}?tab=articles`},{id:`link:responses`,title:z(`nav.responses`),to:{},href:c(`responses`)}]}
function Z(){let e=uc()
,t=lc.flatMap(({ids:e})=>e)
;return lc.map(({name:n,Icon:r,ids:i})=>{let a=n===`settings`?e.filter(({id:e})=>!t.includes(e)):[]
;return{name:n,Icon:r,places:[...i.flatMap(t=>e.filter(e=>e.id===t)),...a]}})}
function Q({id:e}){let{page:n=``,section:r}=t.value
;return e===(n||!r?`page:${n}`:r)}
var dc=J(()=>o(()=>import(`./setup-Checklist.js`),__vite__mapDeps([44,1,2,3,7,11,4,13,12,28,29,6,45,24,21,14,42,43,46]),import.meta.url))
;function el(){let e=M.value
,t=w(async()=>e>1?tn(e):null,String(e)).data.value
,n=!j.value&&P(`service`)>0
,r=n?no.value!==null:!j.value
,a=i(p,{small:!0,bare:!0,onClick:()=>no.value=r?null:`team`,children:z(r?`home.hide`:`home.show`)})
;return i(G,{title:z(r?`home.steps`:`page.home`),actions:n&&a,children:[E.value<4&&i(W,{kind:`warning`,children:[z(E.value<3?`level.low`:`level.previous`),` `,i(H,{to:{section:`storage`},children:F(`storage`)})]}),t&&i(un,{detail:t}),i(r?dc:tl,{}),t&&!r&&i(S,{children:[i(`h2`,{children:z(`home.latest`)}),i(`p`,{children:[i(H,{to:{page:`versions`,version:String(e)},children:z(`versions.number`,{version:e})}),` `,i(`span`,{class:`soft`,children:[rn(t.author),t.note].filter(Boolean).join(` · `)})]}),i(dn,{changes:t.changes,count:t.change_count})]})]})}
function tl(){return i(`ul`,{class:`admin-tasks`,children:Z().map(({name:e,Icon:t,places:[n]})=>e!==`home`&&n&&i(`li`,{children:i(H,{to:n.to,children:[i(t,{size:`large`}),i(`b`,{children:z(`area.${e}`)}),i(`span`,{class:`soft`,children:z(`area.${e}.about`)})]})},e))})}
var nl={flow:J(()=>o(()=>import(`./flow-FlowTemplates.js`),__vite__mapDeps([47,1,2,30,3,7,32,33,6,31]),import.meta.url)),channel:J(()=>o(()=>import(`./channel-ChannelTiles.js`),__vite__mapDeps([48,1,2,49,50,51,52,30,3,7,32,33,6,38]),import.meta.url))}
,rl=10
,il=({base:e,values:t})=>z(t?e?`state.changed`:`state.new`:`state.deleted`)
;function al({section:e}){let n=V()
,r=m(``)
,a=m(!1)
,o=m([])
,s=ln()
,c=w(()=>rr(e,{q:r.peek(),cursor:s.cursors.peek().at(-1)}),e,JSON.stringify([M.value,r.value,s.cursor]))
,l=n.entries.value.filter(t=>t.section===e&&!t.base)
,{field:d}=t.value
,f=c.data.value?.total===1&&l.length===0&&!r.value&&c.data.value.entries[0]?.name
;T(()=>{d&&f&&u({name:f})
},[d,f]);
let h=e===`agent`&&!j.value
,g=e=>{s.cursors.value=[],r.value=e
}
,_=nl[e]
,v=!_||r.value!==``||P(e)>rl
,ee=!_&&i(p,{small:!0,icon:ce,onClick:()=>a.value=!0,children:z(`list.new`)})
;return i(G,{title:F(e),actions:i(S,{children:[ee,e===`agent`&&i(oo,{primary:!0})]}),children:[i(ra,{section:e,path:[],schema:A(e)}),d&&i(W,{children:z(`list.choose`,{label:R(e,d.split(`.`))})}),v&&i(`div`,{class:`row wrap admin-search`,children:[i(da,{label:z(`list.search`),onSearch:g}),i(`span`,{class:`soft grow`,role:`status`,children:c.data.value&&z(`list.count`,{count:c.data.value.total})}),o.value.length>0&&i(co,{agents:o.value,onDone:()=>o.value=[]})]}),i(U,{resource:c,children:({entries:t})=>{let n=[...l.filter(({name:e})=>!t.some(t=>t.name===e)),...t]
;return n.length===0?v&&i(`p`,{children:z(r.value?`list.noMatch`:`list.empty`)}):i(ol,{section:e,rows:n,selected:h?o:void 0})}}),i(sn,{pages:s,next:c.data.value?.cursor}),_&&i(_,{}),a.value&&i(ro,{section:e,onClose:()=>a.value=!1})]})}
function ol({section:e,rows:n,selected:r}){let a=V()
,o=oi(e)
,s=ua(o,ar(o,void 0)).filter(({name:t})=>!sr(e,[t]))
,{field:c}=t.value
,l=n.map(({name:e})=>e)
,u=new Set(r?.value)
,d=l.every(e=>u.has(e))
;return i(`table`,{class:`admin-table admin-entries`,children:[i(`thead`,{children:i(`tr`,{children:[r&&i(`td`,{children:i(`input`,{type:`checkbox`,"aria-label":z(`list.selectAll`),checked:d,onChange:()=>{let e=[...u].filter(e=>!l.includes(e))
;r&&(r.value=d?e:[...e,...l])
}})}),i(`th`,{children:z(`list.name`)}),s.map(({name:t})=>i(`th`,{children:R(e,[t])},t))]})}),i(`tbody`,{children:n.map(({name:t,values:n})=>{let o=a.find({section:e,name:t})
;return i(`tr`,{children:[r&&i(`td`,{children:i(`input`,{type:`checkbox`,"aria-label":z(`list.select`,{name:t}),checked:u.has(t),onChange:()=>r.value=la(r.value,t)})}),i(`th`,{scope:`row`,children:[i(H,{to:{section:e,name:t,...c&&{field:c}},children:B(o??{section:e,name:t,values:n})}),` `,o&&i(`span`,{class:`chip`,children:il(o)}),e===`agent`&&i(`p`,{class:`soft small-text`,children:[...new Set([t,n?.email??t])].join(` · `)})]}),s.map(({name:e,schema:t})=>{let r=or(o?.values??n,e)??si(t)
;return i(`td`,{children:r===void 0?``:lr(t,r)},e)})]},t)})})]})}
var sl={unit:`business units divisions departments subsidiary tenants Geschäftsbereich Einheiten Abteilung Mandant`,queue:`departments groups Abteilung Gruppe`,workbin:`workbins snoozed parked`,flow:`menu buttons workflow chatbot Menü`,agent:`users staff colleagues invite Benutzer Mitarbeiter einladen`,hours:`business working office schedule Geschäftszeiten`,service:`website snippet embed install code Webseite einbinden`,channel:`WhatsApp Telegram SMS Twilio Facebook Messenger Instagram WeChat Apple mailbox Postfach`,"page:privacy":`erase forget remove delete customer GDPR Kunden löschen vergessen`,"service.appearance.accent":`colour theme`,"service.ask_rating":`CSAT feedback`,"service.leave_message":`offline away`,"accounts.notify":`notifications digest alerts`,"accounts.second_factor":`2FA MFA two-factor`,sign_in:`SSO single sign-on`}
,cl=12
;function ll(){let e=k.data.value??{}
,t=Z().flatMap(({name:e,places:t})=>t.map(t=>({...t,context:z(`area.${e}`),words:[t.id,ta(t.id,[]),A(t.id).description]})))
,n=ia(e).filter(({section:e,path:t})=>!sr(e,t)).map(t=>{let{section:n,path:r}=t
,i=oa(e,t)
,a=[n,...r].join(`.`)
;return{id:a,title:R(n,r),to:na(t),context:[F(n),ii(n,r.slice(0,-1))].filter(Boolean).join(` › `),words:[a,ta(n,r),i.description,ti(i[`x-group`]??``),...ir(i).map(ri)]}})
;return[...t,...n]}
function ul(e){let t=C(e).trim()
,n=(...e)=>{let n=C(e.join(` `))
;return t.split(/\s+/).every(e=>n.includes(e))}
,r=({id:e,title:r,context:i})=>[C(r)===t,n(r),n(r,i,sl[e]),!0].indexOf(!0)
;return ll().filter(({id:e,title:t,context:r,words:i})=>n(t,r,sl[e],...i)).sort((e,t)=>r(e)-r(t))}
function dl({query:e}){let t=ul(e)
;return i(S,{children:[i(`p`,{class:`soft small-text`,role:`status`,children:t.length>0?z(`reference.found`,{shown:Math.min(cl,t.length),count:t.length}):z(`search.none`)}),i(`ul`,{class:`admin-results`,children:t.slice(0,cl).map(({id:e,title:t,context:n,to:r,href:a})=>i(`li`,{children:i(H,{to:a??r,children:[i(`span`,{children:t}),` `,i(`span`,{class:`soft small-text`,children:n})]})},e))})]})}
var eu=100
;function tu(){let n=m(!1)
,r=m(``)
,a=e(null)
;return le(()=>{n.value=!1,r.value=``
},[t.value]),i(`nav`,{ref:a,class:`admin-nav ${n.value?`expanded`:``}`,"aria-label":z(`title`),onKeyDown:e=>{let t=[...a.current?.querySelectorAll(`[type=search], .admin-results a`)??[]]
,n=t.indexOf(e.target)
;if(!(n<0||e.isComposing)){if(e.key===`ArrowDown`)t[n+1]?.focus();
else if(e.key===`ArrowUp`)t[n-1]?.focus();
else if(e.key===`Enter`&&n===0)t[1]?.click();
else if(e.key===`Escape`)r.value=``,t[0]?.focus();
else return;e.preventDefault()
}},children:[i(`div`,{class:`row`,children:[i(p,{bare:!0,class:`admin-menu`,icon:ue,"aria-expanded":n.value,onClick:()=>n.value=!n.value,children:z(`nav.menu`)}),i(`input`,{type:`search`,class:`field`,maxLength:eu,"aria-label":z(`search.label`),placeholder:z(`search.label`),value:r.value,onInput:({currentTarget:e})=>r.value=e.value})]}),r.value.trim()?i(dl,{query:r.value}):i(nu,{}),i(ca,{checked:O.value,onToggle:()=>O.value=!O.value,children:z(`nav.technical`)})]})}
function nu(){let e=ns.value
;return i(`ul`,{class:`admin-areas`,children:Z().map(({name:t,Icon:n,places:r})=>i(`li`,{class:r.some(Q)?`open`:``,children:[i(H,{to:r[0]?.to??{},"aria-current":r.length===1&&r.some(Q)?`page`:void 0,children:[i(n,{}),i(`span`,{class:`cut grow`,children:z(`area.${t}`)}),` `,t===`integrations`&&e>0&&i(`b`,{class:`failing small-text`,children:z(`health.count`,{count:e})})]}),r.length>1&&i(`ul`,{children:r.map(e=>i(ru,{place:e},e.id))})]},t))})}
function ru({place:e}){let{id:t,title:n,to:r,href:a}=e
,o=V().entries.value.some(({section:e})=>e===t)
;return i(`li`,{children:i(H,{to:a??r,"aria-current":Q(e)?`page`:void 0,children:[i(`span`,{class:`cut grow`,children:n}),` `,o&&i(`span`,{class:`unseen`,children:z(`state.changed`)}),o?i(v,{size:`small`}):i(`span`,{class:`soft small-text`,children:!D(t)&&P(t)||``})]})})}
var iu=15e3
,$=3
;function au(){let e=cr(()=>y(`GET /v1/admin/retention`,{}),iu,M.value).data.value
,t=(e?.rules??[]).flatMap(({pending:e,...t})=>e?[{...t,...e}]:[])
;return t.length===0&&!e?.paused?null:i(`section`,{class:`admin-banner`,"aria-label":z(`retention.title`),children:[e?.paused&&i(`p`,{children:[z(`retention.paused`),` `,i(H,{to:{page:`privacy`},children:z(`page.privacy`)})]}),t.slice(0,$).map(({kind:e,service:t,keep:n,effective_at:r})=>i(`p`,{children:[z(`retention.${e}`,{service:B({section:`service`,name:t??``}),keep:lr({"x-kind":`duration`},n),time:tt(r)}),` `,i(H,{to:t?{section:`service`,name:t,field:`keep`}:{section:`privacy`},children:z(`retention.review`)})]},`${e} ${t}`)),t.length>$&&i(H,{to:{page:`privacy`},children:z(`words.more`,{count:t.length-$})})]})}
var ou=new Map(io.map(({name:e,title:t,load:n})=>[e,J(n,t)]))
;function su({who:e}){let t=te(()=>new l(e,{store:new it(`sessionStorage`,`holdfast.admin.`),onFrame(){}}),[])
,n=te(()=>new ui(e.agent),[])
;T(()=>(t.start(),()=>t.stop()),[]),T(()=>b.value?tr():void 0,[b.value]);
let r=b.value&&L.problem.value?.status!==403
;return i(ci.Provider,{value:n,children:i(ee,{page:`admin`,socket:t,status:r&&i(cu,{}),children:r&&L.data.value&&k.data.value?i(lu,{}):i(`main`,{class:`admin denied`,children:i(G,{title:z(`title`),children:r?i(U,{resource:L.data.value?k:L,children:()=>null}):i(W,{kind:`error`,children:z(`notAdmin`)})})})})})}
function cu(){return L.data.value?i(`span`,{class:`cut`,children:[z(`status.version`,{version:M.value}),j.value&&` · ${z(`status.readOnly`)}`]}):null}
function lu(){let e=V()
;return T(()=>e.start(),[]),T(()=>void nr.load(),[M.value]),T(()=>void Y.load(),[M.value]),T(()=>ni(Y,es),[]),i(`main`,{class:`admin`,children:[i(tu,{}),i(`div`,{class:`admin-page`,children:[E.value>=3&&i(au,{}),i(`div`,{class:`admin-work`,children:i(uu,{})}),i(an,{})]}),i(nn,{})]})}
function uu(){let{page:e,version:n,section:r,name:a=``}=t.value
,o=V().generation.value
,s=ou.get(e??``)
;return s?i(s,{}):e===`integrations`?i(rs,{}):e===`versions`?n?i(on,{version:Number(n)},n):i(cn,{}):!r||!A(r)[`x-kind`]?i(el,{}):!a&&!D(r)?i(al,{section:r},r):i(oc,{section:r,name:D(r)?``:a},`${r} ${a} ${o}`)}
var du=document.getElementById(`page`)
;await g(navigator.languages,f),du&&oe(i(function(){let e=rt.value
;return e?i(su,{who:e},e.agent):i(a,{})},{}),du);

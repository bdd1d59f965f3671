const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./import-ImportPage.js`,`./shared.js`,`./shared.css`,`./words.js`,`./Notice.js`,`./Sheet.js`,`./NewEntry.js`,`./Link.js`,`./ImportPage.css`,`./audit-AuditPage.js`,`./Versions.js`,`./Loaded.js`,`./Fold.js`,`./Consequences.js`,`./Copy.js`,`./Versions.css`,`./AuditPage.css`,`./privacy-PrivacyPage.js`,`./labels.js`,`./PrivacyPage.css`,`./accounts-Account.js`,`./LinkResult.js`,`./Account.css`,`./accounts-Invite.js`,`./Invite.js`,`./review-Review.js`,`./Review.css`,`./flow-FlowEditor.js`,`./Fields.js`,`./Fields.css`,`./catalog.js`,`./templates.js`,`./Tile.js`,`./Tile.css`,`./edit.js`,`./FlowEditor.css`,`./channel-ChannelSetup.js`,`./EntryForm.js`,`./providers.js`,`./Advice.js`,`./ChannelSetup.css`,`./service-ServicePage.js`,`./Preview.js`,`./Preview.css`,`./setup-Checklist.js`,`./progress.js`,`./Checklist.css`,`./flow-FlowTemplates.js`,`./channel-ChannelTiles.js`,`./channels.js`,`./talk.js`,`./talk.css`,`./channels.css`]))=>i.map(i=>d[i])
;import{Ar as e,B as t,C as n,Ct as r,Er as i,Ft as a,Gn as o,Gt as s,H as c,Hr as l,Ir as u,Jr as d,Kr as f,L as p,Mr as m,Mt as h,Pt as g,Qt as ee,Rr as te,St as ne,U as re,Un as _,Ur as ie,Vt as ae,W as oe,Wr as se,Yt as ce,Zt as le,cn as ue,dr as de,fn as et,gn as v,gr as y,gt as b,in as tt,it as x,k as S,lt as nt,nr as rt,pn as it,qn as at,qr as C,rt as w,sn as ot,sr as st,tt as ct,ut as lt,vr as ut,w as T,zn as E,zr as dt}from"./shared.js";import{a as en,c as tn,i as nn,l as rn,n as an,o as on,r as sn,s as cn,t as ln,u as un}from"./Versions.js";import{A as dn,C as er,D,E as O,F as tr,I as k,N as A,O as nr,P as j,R as rr,T as M,U as ir,X as ar,_ as N,a as P,b as F,c as or,ct as sr,d as I,f as cr,g as lr,i as L,j as R,k as ur,l as z,lt as B,q as dr,r as V,s as ei,st as ti,t as ni,u as ri,w as ii,x as ai,z as oi}from"./words.js";import{a as H,i as si,n as ci,r as li,t as U}from"./Link.js";import{t as W}from"./Loaded.js";import{t as G}from"./Notice.js";import{t as K}from"./Sheet.js";import{n as ui,r as di,t as ea}from"./EntryForm.js";import{a as ta,i as na,n as ra,o as ia,r as aa,s as oa}from"./Fold.js";import{n as sa}from"./Copy.js";import{t as q}from"./Advice.js";import{c as ca,f as la,n as ua,s as da}from"./Fields.js";import{n as eo,t as to}from"./catalog.js";import{n as no}from"./progress.js";import{t as ro}from"./NewEntry.js";var io=[{name:`import`,title:`page.import`,load:()=>i(()=>import(`./import-ImportPage.js`),__vite__mapDeps([0,1,2,3,4,5,6,7,8]),import.meta.url)},{name:`audit`,title:`page.audit`,load:()=>i(()=>import(`./audit-AuditPage.js`),__vite__mapDeps([9,1,2,3,7,4,5,10,11,12,13,14,15,16]),import.meta.url)},{name:`privacy`,title:`page.privacy`,load:()=>i(()=>import(`./privacy-PrivacyPage.js`),__vite__mapDeps([17,1,2,3,5,4,18,10,7,11,12,13,14,15,19]),import.meta.url)}]
;function J(t,n){let r=te(null)
,i=async()=>{let n=await t()
;await e(navigator.languages,de),r.value=n
}
;return function(e){let{value:t}=r
,a=t!==null&&t!==`failed`
;if(f(()=>{a||i().catch(()=>r.value=`failed`)
},[]),a)return v(t.default,{...e});let o=t?v(G,{kind:`error`,children:B(`page.failed`)}):v(`p`,{class:`soft`,children:B(`loading`)})
;return n?v(K,{title:B(n),children:o}):o}}
var ao=J(()=>i(()=>import(`./accounts-Account.js`),__vite__mapDeps([20,1,2,3,21,14,22]),import.meta.url))
,oo=J(()=>i(()=>import(`./accounts-Invite.js`),__vite__mapDeps([23,24,1,2,3,21,14]),import.meta.url))
;function so({agent:e}){return v(C,{children:[v(ao,{agent:e}),!M.value&&v(co,{agents:[e]}),v(lo,{agent:e})]})}
function co({agents:e,onDone:t}){let n=m(!1)
,r=m(null)
,{busy:i,error:a,run:o}=w(P)
,s={count:e.length,name:e[0]??``}
,c=async()=>{let t={"If-Match":String(N.peek()),"Idempotency-Key":st()}
,n=await dn(at(`POST /v1/admin/config/password-resets`,{header:t,body:{agents:e},timeoutMs:lr}))
;r.value=n.passwords,ur(n.version)
}
,l=()=>{r.value&&t?.(),n.value=!1,r.value=null
}
,[u,d]=r.value??[]
;return v(C,{children:[v(b,{small:!0,onClick:()=>n.value=!0,children:B(`agent.reset`,s)}),n.value&&v(lt,{title:B(`agent.reset`,s),action:r.value?void 0:B(`agent.resetNow`),disabled:i.value,error:a.value,onSubmit:()=>void o(c),onClose:l,children:[v(`p`,{role:`status`,children:B(r.value?`agent.resetDone`:`agent.resetExplain`,s)}),u&&!d&&v(sa,{text:u.password,label:B(`agent.temporary`)}),d&&v(b,{icon:g,onClick:()=>function(e){let t=e.map(({name:e,password:t})=>`${e.replace(/^[+@-]/,`'$&`)},${t}\r
`)
,n=URL.createObjectURL(new Blob([`name,password\r
`,...t],{type:`text/csv`}))
;Object.assign(document.createElement(`a`),{href:n,download:`passwords.csv`}).click(),setTimeout(()=>URL.revokeObjectURL(n),6e4)
}(r.value??[]),children:B(`agent.download`)})]})]})}
function lo({agent:e}){let t=m(`closed`)
,{busy:n,error:r,run:i}=w(P)
,a=async()=>{await at(`POST /v1/admin/agents/{agent}/sign-out`,{path:{agent:e}}),t.value=`done`
}
;return v(C,{children:[v(b,{small:!0,onClick:()=>t.value=`asking`,children:B(`agent.signOut`)}),t.value!==`closed`&&v(lt,{title:B(`agent.signOut`),action:t.value===`asking`?B(`agent.signOutNow`):void 0,disabled:n.value,error:r.value,onSubmit:()=>void i(a),onClose:()=>t.value=`closed`,children:v(`p`,{role:`status`,children:B(t.value===`asking`?`agent.signOutExplain`:`agent.signOutDone`,{name:e})})})]})}
var uo=J(()=>i(()=>import(`./review-Review.js`),__vite__mapDeps([25,1,2,26]),import.meta.url))
,es=15e3
,ts=20
,Y=new ct(async()=>(await E(`GET /v1/admin/integrations`,{})).integrations)
,ns=u(()=>Y.data.value?.filter(({status:e})=>e===`failing`).length??0)
;function rs(){return v(K,{title:B(`page.integrations`),children:v(W,{resource:Y,children:e=>e.length===0?v(`p`,{children:B(`health.none`)}):e.map(e=>{let{kind:t,name:n}=e
;return v(`div`,{class:`admin-status admin-rows`,children:[v(`h2`,{children:v(U,{to:O(t)?{section:t}:{section:t,name:n},children:L({section:t,name:n===t?``:n})})}),v(as,{integration:e})]},`${t} ${n}`)})})})}
function is({section:e,name:t}){let n=(Y.data.value??[]).filter(n=>n.kind===e&&(!t||n.name===t))
;return n.length===0?null:v(`section`,{class:`admin-status admin-rows`,"aria-label":B(`health.title`),children:[n.map(t=>v(as,{integration:t,isNamed:e===`push`},t.name)),e===`channel`&&v(cs,{name:t}),e===`channel`&&v(uo,{name:t}),(e===`channel`||e===`webhook`)&&v(us,{name:t})]})}
function as({integration:{kind:e,name:t,status:n,nodes:r},isNamed:i}){let a=m(null)
,{busy:o,error:s,run:c}=w(P)
,l=async()=>{a.value=null,a.value=await E(`POST /v1/admin/integrations/{kind}/{name}/test`,{path:{kind:e,name:t},timeoutMs:lr}),Y.load()
}
;return v(C,{children:[v(`div`,{class:`row`,children:[v(`b`,{class:n===`failing`?`failing`:``,children:[i&&`${t}: `,B(`health.${n}`)]}),v(b,{small:!0,"aria-disabled":o.value,"aria-label":B(`health.testLabel`,{name:t}),onClick:()=>void c(l),children:B(`health.test`)})]}),r.map(t=>v(os,{section:e,...t},t.node)),v(`div`,{role:`status`,children:o.value?B(`health.testing`):a.value&&v(ss,{section:e,...a.value})}),v(nt,{text:s.value})]})}
function os({node:e,last_success_at:t,last_error:n,circuit_open:r,section:i}){let a=[e,r&&B(`health.open`),t&&B(`health.success`,{time:y(t)}),n&&B(`health.error`,{time:y(n.at)})]
;return v(`p`,{class:`soft`,children:[a.filter(Boolean).join(` · `),` `,n&&v(C,{children:[`(`,v(q,{section:i,text:n.detail}),`)`]})]})}
function ss({stage:e,duration_ms:t,detail:n,findings:r,section:i}){return v(G,{kind:e?`warning`:`info`,children:[e?B(`health.stage.${e}`):B(`health.passed`,{time:t}),` `,v(q,{section:i,text:n}),v(`ul`,{class:`admin-words`,children:r.map(({text:e,fix:t})=>v(`li`,{children:[v(q,{text:e}),` `,t&&v(q,{text:t})]},e))})]})}
function cs({name:e}){let t=sr(()=>E(`GET /v1/channels`,{}),es,N.value).data.value?.channels.find(t=>t.name===e)
;return t?v(ls,{...t}):null}
function ls({status:e,last_received_at:t,last_bad_signature_at:n,last_error:r}){return v(C,{children:[e!==`ok`&&v(G,{kind:`warning`,children:[B(`channel.${e}`),`. `,r&&v(q,{text:r.detail}),` `,r?.fix&&v(q,{text:r.fix})]}),t&&v(`p`,{class:`soft`,children:B(`channel.received`,{time:y(t)})}),n&&v(`p`,{class:`soft`,children:B(`channel.badSignature`,{time:y(n)})})]})}
function us({name:e}){let t=m(!1)
;return v(C,{children:[v(b,{small:!0,"aria-expanded":t.value,onClick:()=>t.value=!t.value,children:B(`failed.title`)}),t.value&&v(ds,{name:e})]})}
function ds({name:e}){let t=x(()=>E(`GET /v1/records`,{query:{undelivered:e,limit:ts}}),e)
;return t.problem.value?.status===403?v(`p`,{children:B(`failed.forbidden`)}):v(W,{resource:t,children:({records:e,cursor:t})=>v(C,{children:[e.length===0&&v(`p`,{children:B(`failed.none`)}),v(`ul`,{class:`admin-words`,children:e.map(({session:e,service:t,started:n})=>v(`li`,{children:v(`a`,{href:re({view:`all`,open:e}),children:`${y(n)} · ${t}`})},e))}),t&&e.length>0&&v(`p`,{class:`soft`,children:B(`failed.newest`,{count:e.length})})]})})}
var X=30
;function ec({section:e,name:t}){let n=H()
,r=se()
,i=m(``)
,a=F(`agent`)>X
,o=x(()=>eo(`agent`,{q:i.peek()||(F(`agent`)>X?t:``),limit:X}),t,`${N} ${i}`)
,s=({values:t},n=`${e}s`)=>dr(t[n]).map(String)
,c=e=>s(e,`roles`).some(e=>/^(agent|bot)$/i.test(e))
,l=to(o.data.value??[],n.entries.value)(`agent`)
,u=e===`queue`?l.filter(c):l
,d=e=>s(e).includes(t)
,f=r=>n.put(r,{...r.values,[`${e}s`]:la(s(r),t)})
,p=o.data.value&&!a&&F(`sign_in`)===0&&!u.some(d)
,h=B(`members.${e}`)
;return v(`div`,{class:`admin-fields`,children:v(`div`,{class:`admin-field`,role:`group`,"aria-labelledby":r,"aria-describedby":`${r}-notes`,children:[v(`span`,{class:`name`,id:r,children:h}),v(`div`,{children:[v(`div`,{class:`control admin-rows`,children:[a&&v(da,{label:B(`members.search`),onSearch:e=>i.value=e}),v(W,{resource:o,children:()=>v(`div`,{class:`admin-checks`,children:u.map(e=>v(ca,{checked:d(e),onToggle:()=>f(e),children:[e.title,u.some(t=>t!==e&&t.title===e.title)&&` (${e.name})`]},e.name))})})]}),v(`div`,{class:`admin-notes`,id:`${r}-notes`,children:[p&&v(`p`,{class:`warning`,children:[v(it,{size:`small`}),` `,B(`members.none`)]}),v(`p`,{children:[v(aa,{text:B(`members.${e}.about`),lang:document.documentElement.lang}),` `,a&&B(`members.more`,{count:X})]})]})]})]})})}
var tc=5
;function nc(){let e=cn()
,t=x(()=>nr(`service`,{limit:tc,cursor:e.cursors.peek().at(-1)}),``,`${N} ${e.cursor}`)
;return v(C,{children:[v(W,{resource:t,children:({version:e,entries:t})=>t.map(({name:t,values:n})=>{let r={section:`service`,name:t,version:e,base:n}
;return v(`div`,{class:`admin-status admin-rows`,role:`group`,"aria-label":L(r),children:[v(`h2`,{dir:`auto`,children:L(r)}),v(ea,{stored:r,only:[`keep`]})]},t)})}),v(on,{pages:e,next:t.data.value?.cursor}),v(`h2`,{children:B(`retention.other`)})]})}
var rc=J(()=>i(()=>import(`./flow-FlowEditor.js`),__vite__mapDeps([27,1,2,28,3,12,7,29,30,4,31,32,33,34,6,35]),import.meta.url))
,ic=J(()=>i(()=>import(`./channel-ChannelSetup.js`),__vite__mapDeps([36,1,2,7,3,4,37,28,12,29,38,14,39,11,40]),import.meta.url))
,ac=J(()=>i(()=>import(`./service-ServicePage.js`),__vite__mapDeps([41,1,2,28,3,12,7,29,37,11,4,6,30,34,31,42,14,43]),import.meta.url))
;function oc({section:e,name:t}){let n=H()
,r={section:e,name:t}
,i=di(r)
,a=i.data.value
,o=n.find(r)
,s=o?o.values:a?.base
,c=()=>{a&&n.put(a,void 0),t&&!a?.base&&ci({section:e})
}
,l=[`unit`,`privacy`].includes(e)&&ii.value
,u=e===`accounts`&&a?.base?.encryption_key!==void 0
,d=s&&!l&&!u&&v(C,{children:[e===`agent`&&a?.base&&v(so,{agent:t}),v(b,{small:!0,bare:!0,onClick:c,children:B(t?`entry.delete`:`entry.remove`)})]})
;return v(K,{title:t?V(o??a??r):I(e),parent:t&&v(U,{to:{section:e},children:I(e)}),actions:d,children:[!t&&v(ra,{section:e,path:[],schema:j(e)}),e===`privacy`&&v(nc,{}),v(W,{resource:i,children:e=>v(sc,{stored:e})})]})}
function sc({stored:e}){let t=H()
,{section:n,name:r}=e
,i=t.find(e)
,{base:a}=i??e
,o=i?i.values:a
,s=ui(t,e)
;if(!o)return v(cc,{stored:e});if(n===`flow`)return v(rc,{stored:e,values:o,...s});let c=v(C,{children:[e.base&&v(is,{section:n,name:r}),s.errors.filter(({key:e})=>!e).map(({message:e})=>v(G,{kind:`error`,children:v(aa,{text:e,section:n,name:r})},e))]})
;return n===`channel`?v(ic,{stored:e,values:o,status:c}):v(C,{children:[c,(n===`queue`||n===`unit`&&!ii.value)&&v(ec,{section:n,name:r}),n===`service`?v(ac,{stored:e,values:o}):v(ea,{stored:e})]})}
function cc({stored:e}){let t=H()
,n=t.find(e)!==void 0
;return e.name&&!n?v(`p`,{children:B(`entry.missing`,{name:e.name})}):v(`div`,{class:`admin-rows`,children:[v(`p`,{children:B(n?`entry.deleted`:`entry.notSetUp`)}),v(b,{onClick:()=>n?t.revert(e,[]):t.put(e,{}),children:B(n?`entry.keep`:`entry.setUp`)})]})}
var lc=[{name:`home`,Icon:h,ids:[`page:`]},{name:`chat`,Icon:r,ids:[`service`,`hours`,`push`,`service_defaults`]},{name:`channels`,Icon:le,ids:[`channel`,`mail`,`messaging`]},{name:`team`,Icon:ce,ids:[`agent`,`page:import`,`accounts`,`sign_in`]},{name:`routing`,Icon:ue,ids:[`queue`,`skill`,`workbin`,`routing`]},{name:`automation`,Icon:ne,ids:[`flow`,`bot`,`model`]},{name:`content`,Icon:ot,ids:[`tag`,`link:articles`,`knowledge`,`link:responses`]},{name:`integrations`,Icon:ae,ids:[`page:integrations`,`webhook`,`key`,`crm_link`,`gms`]},{name:`privacy`,Icon:et,ids:[`privacy`,`page:privacy`,`mask`,`page:audit`]},{name:`settings`,Icon:tt,ids:[`page:versions`,`unit`,`contacts`,`reports`,`storage`]}]
;function uc(){let e=(e,t)=>({id:`page:${e}`,title:B(t),to:e?{page:e}:{}})
;return[...(A.data.value?.[`x-order`]??[]).map(e=>({id:e,title:I(e),to:{section:e}})),...io.map(({name:t,title:n})=>e(t,n)),e(``,`page.home`),e(`versions`,`page.versions`),e(`integrations`,`page.integrations`),{id:`link:articles`,title:B(`nav.articles`),to:{},href:`${oe(`responses`)}?tab=articles`},{id:`link:responses`,title:B(`nav.responses`),to:{},href:oe(`responses`)}]}
function Z(){let e=uc()
,t=lc.flatMap(({ids:e})=>e)
;return lc.map(({name:n,Icon:r,ids:i})=>{let a=n===`settings`?e.filter(({id:e})=>!t.includes(e)):[]
;return{name:n,Icon:r,places:[...i.flatMap(t=>e.filter(e=>e.id===t)),...a]}})}
function Q({id:e}){let{page:t=``,section:n}=T.value
;return e===(t||!n?`page:${t}`:n)}
var dc=J(()=>i(()=>import(`./setup-Checklist.js`),__vite__mapDeps([44,1,2,3,7,11,4,13,12,28,29,6,45,24,21,14,42,43,46]),import.meta.url))
;function el(){let e=N.value
,t=x(async()=>e>1?en(e):null,String(e)).data.value
,n=!M.value&&F(`service`)>0
,r=n?no.value!==null:!M.value
,i=v(b,{small:!0,bare:!0,onClick:()=>no.value=r?null:`team`,children:B(r?`home.hide`:`home.show`)})
;return v(K,{title:B(r?`home.steps`:`page.home`),actions:n&&i,children:[D.value<4&&v(G,{kind:`warning`,children:[B(D.value<3?`level.low`:`level.previous`),` `,v(U,{to:{section:`storage`},children:I(`storage`)})]}),t&&v(ln,{detail:t}),v(r?dc:tl,{}),t&&!r&&v(C,{children:[v(`h2`,{children:B(`home.latest`)}),v(`p`,{children:[v(U,{to:{page:`versions`,version:String(e)},children:B(`versions.number`,{version:e})}),` `,v(`span`,{class:`soft`,children:[nn(t.author),t.note].filter(Boolean).join(` · `)})]}),v(un,{changes:t.changes,count:t.change_count})]})]})}
function tl(){return v(`ul`,{class:`admin-tasks`,children:Z().map(({name:e,Icon:t,places:[n]})=>e!==`home`&&n&&v(`li`,{children:v(U,{to:n.to,children:[v(t,{size:`large`}),v(`b`,{children:B(`area.${e}`)}),v(`span`,{class:`soft`,children:B(`area.${e}.about`)})]})},e))})}
var nl={flow:J(()=>i(()=>import(`./flow-FlowTemplates.js`),__vite__mapDeps([47,1,2,30,3,7,32,33,6,31]),import.meta.url)),channel:J(()=>i(()=>import(`./channel-ChannelTiles.js`),__vite__mapDeps([48,1,2,49,50,51,52,30,3,7,32,33,6,38]),import.meta.url))}
,rl=10
,il=({base:e,values:t})=>B(t?e?`state.changed`:`state.new`:`state.deleted`)
;function al({section:e}){let t=H()
,r=m(``)
,i=m(!1)
,a=m([])
,o=cn()
,s=x(()=>nr(e,{q:r.peek(),cursor:o.cursors.peek().at(-1)}),e,JSON.stringify([N.value,r.value,o.cursor]))
,c=t.entries.value.filter(t=>t.section===e&&!t.base)
,{field:l}=T.value
,u=s.data.value?.total===1&&c.length===0&&!r.value&&s.data.value.entries[0]?.name
;f(()=>{l&&u&&n({name:u})
},[l,u]);
let d=e===`agent`&&!M.value
,p=e=>{o.cursors.value=[],r.value=e
}
,h=nl[e]
,g=!h||r.value!==``||F(e)>rl
,te=!h&&v(b,{small:!0,icon:ee,onClick:()=>i.value=!0,children:B(`list.new`)})
;return v(K,{title:I(e),actions:v(C,{children:[te,e===`agent`&&v(oo,{primary:!0})]}),children:[v(ra,{section:e,path:[],schema:j(e)}),l&&v(G,{children:B(`list.choose`,{label:z(e,l.split(`.`))})}),g&&v(`div`,{class:`row wrap admin-search`,children:[v(da,{label:B(`list.search`),onSearch:p}),v(`span`,{class:`soft grow`,role:`status`,children:s.data.value&&B(`list.count`,{count:s.data.value.total})}),a.value.length>0&&v(co,{agents:a.value,onDone:()=>a.value=[]})]}),v(W,{resource:s,children:({entries:t})=>{let n=[...c.filter(({name:e})=>!t.some(t=>t.name===e)),...t]
;return n.length===0?g&&v(`p`,{children:B(r.value?`list.noMatch`:`list.empty`)}):v(ol,{section:e,rows:n,selected:d?a:void 0})}}),v(on,{pages:o,next:s.data.value?.cursor}),h&&v(h,{}),i.value&&v(ro,{section:e,onClose:()=>i.value=!1})]})}
function ol({section:e,rows:t,selected:n}){let r=H()
,i=ai(e)
,a=ua(i,ir(i,void 0)).filter(({name:t})=>!or(e,[t]))
,{field:o}=T.value
,s=t.map(({name:e})=>e)
,c=new Set(n?.value)
,l=s.every(e=>c.has(e))
;return v(`table`,{class:`admin-table admin-entries`,children:[v(`thead`,{children:v(`tr`,{children:[n&&v(`td`,{children:v(`input`,{type:`checkbox`,"aria-label":B(`list.selectAll`),checked:l,onChange:()=>{let e=[...c].filter(e=>!s.includes(e))
;n&&(n.value=l?e:[...e,...s])
}})}),v(`th`,{children:B(`list.name`)}),a.map(({name:t})=>v(`th`,{children:z(e,[t])},t))]})}),v(`tbody`,{children:t.map(({name:t,values:i})=>{let s=r.find({section:e,name:t})
;return v(`tr`,{children:[n&&v(`td`,{children:v(`input`,{type:`checkbox`,"aria-label":B(`list.select`,{name:t}),checked:c.has(t),onChange:()=>n.value=la(n.value,t)})}),v(`th`,{scope:`row`,children:[v(U,{to:{section:e,name:t,...o&&{field:o}},children:V(s??{section:e,name:t,values:i})}),` `,s&&v(`span`,{class:`chip`,children:il(s)}),e===`agent`&&v(`p`,{class:`soft small-text`,children:[...new Set([t,i?.email??t])].join(` · `)})]}),a.map(({name:e,schema:t})=>{let n=ar(s?.values??i,e)??oi(t)
;return v(`td`,{children:n===void 0?``:cr(t,n)},e)})]},t)})})]})}
var sl={unit:`business units divisions departments subsidiary tenants Geschäftsbereich Einheiten Abteilung Mandant`,queue:`departments groups Abteilung Gruppe`,workbin:`workbins snoozed parked`,flow:`menu buttons workflow chatbot Menü`,agent:`users staff colleagues invite Benutzer Mitarbeiter einladen`,hours:`business working office schedule Geschäftszeiten`,service:`website snippet embed install code Webseite einbinden`,channel:`WhatsApp Telegram SMS Twilio Facebook Messenger Instagram WeChat Apple mailbox Postfach`,"page:privacy":`erase forget remove delete customer GDPR Kunden löschen vergessen`,"service.appearance.accent":`colour theme`,"service.ask_rating":`CSAT feedback`,"service.leave_message":`offline away`,"accounts.notify":`notifications digest alerts`,"accounts.second_factor":`2FA MFA two-factor`,sign_in:`SSO single sign-on`}
,cl=12
;function ll(){let e=A.data.value??{}
,t=Z().flatMap(({name:e,places:t})=>t.map(t=>({...t,context:B(`area.${e}`),words:[t.id,ta(t.id,[]),j(t.id).description]})))
,n=ia(e).filter(({section:e,path:t})=>!or(e,t)).map(t=>{let{section:n,path:r}=t
,i=oa(e,t)
,a=[n,...r].join(`.`)
;return{id:a,title:z(n,r),to:na(t),context:[I(n),ri(n,r.slice(0,-1))].filter(Boolean).join(` › `),words:[a,ta(n,r),i.description,ei(i[`x-group`]??``),...rr(i).map(ni)]}})
;return[...t,...n]}
function ul(e){let t=S(e).trim()
,n=(...e)=>{let n=S(e.join(` `))
;return t.split(/\s+/).every(e=>n.includes(e))}
,r=({id:e,title:r,context:i})=>[S(r)===t,n(r),n(r,i,sl[e]),!0].indexOf(!0)
;return ll().filter(({id:e,title:t,context:r,words:i})=>n(t,r,sl[e],...i)).sort((e,t)=>r(e)-r(t))}
function dl({query:e}){let t=ul(e)
;return v(C,{children:[v(`p`,{class:`soft small-text`,role:`status`,children:t.length>0?B(`reference.found`,{shown:Math.min(cl,t.length),count:t.length}):B(`search.none`)}),v(`ul`,{class:`admin-results`,children:t.slice(0,cl).map(({id:e,title:t,context:n,to:r,href:i})=>v(`li`,{children:v(U,{to:i??r,children:[v(`span`,{children:t}),` `,v(`span`,{class:`soft small-text`,children:n})]})},e))})]})}
var eu=100
;function tu(){let e=m(!1)
,t=m(``)
,n=l(null)
;return ie(()=>{e.value=!1,t.value=``
},[T.value]),v(`nav`,{ref:n,class:`admin-nav ${e.value?`expanded`:``}`,"aria-label":B(`title`),onKeyDown:e=>{let r=[...n.current?.querySelectorAll(`[type=search], .admin-results a`)??[]]
,i=r.indexOf(e.target)
;if(!(i<0||e.isComposing)){if(e.key===`ArrowDown`)r[i+1]?.focus();
else if(e.key===`ArrowUp`)r[i-1]?.focus();
else if(e.key===`Enter`&&i===0)r[1]?.click();
else if(e.key===`Escape`)t.value=``,r[0]?.focus();
else return;e.preventDefault()
}},children:[v(`div`,{class:`row`,children:[v(b,{bare:!0,class:`admin-menu`,icon:s,"aria-expanded":e.value,onClick:()=>e.value=!e.value,children:B(`nav.menu`)}),v(`input`,{type:`search`,class:`field`,maxLength:eu,"aria-label":B(`search.label`),placeholder:B(`search.label`),value:t.value,onInput:({currentTarget:e})=>t.value=e.value})]}),t.value.trim()?v(dl,{query:t.value}):v(nu,{}),v(ca,{checked:k.value,onToggle:()=>k.value=!k.value,children:B(`nav.technical`)})]})}
function nu(){let e=ns.value
;return v(`ul`,{class:`admin-areas`,children:Z().map(({name:t,Icon:n,places:r})=>v(`li`,{class:r.some(Q)?`open`:``,children:[v(U,{to:r[0]?.to??{},"aria-current":r.length===1&&r.some(Q)?`page`:void 0,children:[v(n,{}),v(`span`,{class:`cut grow`,children:B(`area.${t}`)}),` `,t===`integrations`&&e>0&&v(`b`,{class:`failing small-text`,children:B(`health.count`,{count:e})})]}),r.length>1&&v(`ul`,{children:r.map(e=>v(ru,{place:e},e.id))})]},t))})}
function ru({place:e}){let{id:t,title:n,to:r,href:i}=e
,o=H().entries.value.some(({section:e})=>e===t)
;return v(`li`,{children:v(U,{to:i??r,"aria-current":Q(e)?`page`:void 0,children:[v(`span`,{class:`cut grow`,children:n}),` `,o&&v(`span`,{class:`unseen`,children:B(`state.changed`)}),o?v(a,{size:`small`}):v(`span`,{class:`soft small-text`,children:!O(t)&&F(t)||``})]})})}
var iu=15e3
,$=3
;function au(){let e=sr(()=>E(`GET /v1/admin/retention`,{}),iu,N.value).data.value
,t=(e?.rules??[]).flatMap(({pending:e,...t})=>e?[{...t,...e}]:[])
;return t.length===0&&!e?.paused?null:v(`section`,{class:`admin-banner`,"aria-label":B(`retention.title`),children:[e?.paused&&v(`p`,{children:[B(`retention.paused`),` `,v(U,{to:{page:`privacy`},children:B(`page.privacy`)})]}),t.slice(0,$).map(({kind:e,service:t,keep:n,effective_at:r})=>v(`p`,{children:[B(`retention.${e}`,{service:V({section:`service`,name:t??``}),keep:cr({"x-kind":`duration`},n),time:ut(r)}),` `,v(U,{to:t?{section:`service`,name:t,field:`keep`}:{section:`privacy`},children:B(`retention.review`)})]},`${e} ${t}`)),t.length>$&&v(U,{to:{page:`privacy`},children:B(`words.more`,{count:t.length-$})})]})}
var ou=new Map(io.map(({name:e,title:t,load:n})=>[e,J(n,t)]))
;function su({who:e}){let t=dt(()=>new p(e,{store:new rt(`sessionStorage`,`holdfast.admin.`),onFrame(){}}),[])
,n=dt(()=>new li(e.agent),[])
;f(()=>(t.start(),()=>t.stop()),[]),f(()=>_.value?er():void 0,[_.value]);
let r=_.value&&R.problem.value?.status!==403
;return v(si.Provider,{value:n,children:v(c,{page:`admin`,socket:t,status:r&&v(cu,{}),children:r&&R.data.value&&A.data.value?v(lu,{}):v(`main`,{class:`admin denied`,children:v(K,{title:B(`title`),children:r?v(W,{resource:R.data.value?A:R,children:()=>null}):v(G,{kind:`error`,children:B(`notAdmin`)})})})})})}
function cu(){return R.data.value?v(`span`,{class:`cut`,children:[B(`status.version`,{version:N.value}),M.value&&` · ${B(`status.readOnly`)}`]}):null}
function lu(){let e=H()
;return f(()=>e.start(),[]),f(()=>void tr.load(),[N.value]),f(()=>void Y.load(),[N.value]),f(()=>ti(Y,es),[]),v(`main`,{class:`admin`,children:[v(tu,{}),v(`div`,{class:`admin-page`,children:[D.value>=3&&v(au,{}),v(`div`,{class:`admin-work`,children:v(uu,{})}),v(rn,{})]}),v(tn,{})]})}
function uu(){let{page:e,version:t,section:n,name:r=``}=T.value
,i=H().generation.value
,a=ou.get(e??``)
;return a?v(a,{}):e===`integrations`?v(rs,{}):e===`versions`?t?v(an,{version:Number(t)},t):v(sn,{}):!n||!j(n)[`x-kind`]?v(el,{}):!r&&!O(n)?v(al,{section:n},n):v(oc,{section:n,name:O(n)?``:r},`${n} ${r} ${i}`)}
var du=document.getElementById(`page`)
;await e(navigator.languages,de),du&&d(v(function(){let e=o.value
;return e?v(su,{who:e},e.agent):v(t,{})},{}),du);

const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./import-ImportPage.js`,`./shared.js`,`./shared.css`,`./words.js`,`./Notice.js`,`./Sheet.js`,`./NewEntry.js`,`./Link.js`,`./ImportPage.css`,`./audit-AuditPage.js`,`./Versions.js`,`./Loaded.js`,`./Fold.js`,`./Consequences.js`,`./Copy.js`,`./Versions.css`,`./AuditPage.css`,`./privacy-PrivacyPage.js`,`./labels.js`,`./PrivacyPage.css`,`./accounts-Account.js`,`./LinkResult.js`,`./Account.css`,`./accounts-Invite.js`,`./Invite.js`,`./review-Review.js`,`./Review.css`,`./flow-FlowEditor.js`,`./Fields.js`,`./Fields.css`,`./catalog.js`,`./templates.js`,`./Tile.js`,`./Tile.css`,`./edit.js`,`./FlowEditor.css`,`./channel-ChannelSetup.js`,`./EntryForm.js`,`./providers.js`,`./Advice.js`,`./ChannelSetup.css`,`./service-ServicePage.js`,`./Preview.js`,`./Preview.css`,`./setup-Checklist.js`,`./progress.js`,`./Checklist.css`,`./flow-FlowTemplates.js`,`./channel-ChannelTiles.js`,`./channels.js`,`./talk.js`,`./talk.css`,`./channels.css`]))=>i.map(i=>d[i])
;import{A as e,Dt as t,Er as n,F as r,Fn as i,Gt as a,Ht as o,I as s,Ir as c,J as l,Kn as u,L as d,Ln as f,Lr as p,Mr as m,N as h,Nn as g,Nr as ee,Or as te,Ot as ne,Pr as re,Pt as ie,Rr as ae,Rt as oe,S as _,Sr as v,Tt as se,Wt as ce,X as y,Z as b,Zn as le,Zt as ue,an as de,b as x,br as et,cr as tt,en as nt,gr as S,gt as rt,ht as it,kn as C,kr as at,ln as w,lt as T,nt as ot,on as st,or as E,rt as ct,tn as lt,tr as ut,y as dt}from"./shared.js";import{a as en,c as tn,i as nn,l as rn,n as an,o as on,r as sn,s as cn,t as ln,u as un}from"./Versions.js";import{A as dn,C as er,D,E as O,F as tr,I as k,N as A,O as nr,P as j,R as rr,T as M,U as ir,X as ar,_ as N,a as P,b as F,c as or,ct as sr,d as I,f as cr,g as lr,i as L,j as R,k as ur,l as z,lt as B,q as dr,r as V,s as ei,st as ti,t as ni,u as ri,w as ii,x as ai,z as oi}from"./words.js";import{a as H,i as si,n as ci,r as li,t as U}from"./Link.js";import{t as W}from"./Loaded.js";import{t as G}from"./Notice.js";import{t as K}from"./Sheet.js";import{n as ui,r as di,t as ea}from"./EntryForm.js";import{a as ta,i as na,n as ra,o as ia,r as aa,s as oa}from"./Fold.js";import{n as sa}from"./Copy.js";import{t as q}from"./Advice.js";import{c as ca,f as la,n as ua,s as da}from"./Fields.js";import{n as eo,t as to}from"./catalog.js";import{n as no}from"./progress.js";import{t as ro}from"./NewEntry.js";var io=[{name:`import`,title:`page.import`,load:()=>S(()=>import(`./import-ImportPage.js`),__vite__mapDeps([0,1,2,3,4,5,6,7,8]),import.meta.url)},{name:`audit`,title:`page.audit`,load:()=>S(()=>import(`./audit-AuditPage.js`),__vite__mapDeps([9,1,2,3,7,4,5,10,11,12,13,14,15,16]),import.meta.url)},{name:`privacy`,title:`page.privacy`,load:()=>S(()=>import(`./privacy-PrivacyPage.js`),__vite__mapDeps([17,1,2,3,5,4,18,10,7,11,12,13,14,15,19]),import.meta.url)}]
;function J(e,t){let n=te(null)
,r=async()=>{let t=await e()
;await et(navigator.languages,ut),n.value=t
}
;return function(e){let{value:i}=n
,a=i!==null&&i!==`failed`
;if(c(()=>{a||r().catch(()=>n.value=`failed`)
},[]),a)return w(i.default,{...e});let o=i?w(G,{kind:`error`,children:B(`page.failed`)}):w(`p`,{class:`soft`,children:B(`loading`)})
;return t?w(K,{title:B(t),children:o}):o}}
var ao=J(()=>S(()=>import(`./accounts-Account.js`),__vite__mapDeps([20,1,2,3,21,14,22]),import.meta.url))
,oo=J(()=>S(()=>import(`./accounts-Invite.js`),__vite__mapDeps([23,24,1,2,3,21,14]),import.meta.url))
;function so({agent:e}){return w(p,{children:[w(ao,{agent:e}),!M.value&&w(co,{agents:[e]}),w(lo,{agent:e})]})}
function co({agents:e,onDone:n}){let r=v(!1)
,i=v(null)
,{busy:a,error:o,run:s}=y(P)
,c={count:e.length,name:e[0]??``}
,l=async()=>{let t={"If-Match":String(N.peek()),"Idempotency-Key":le()}
,n=await dn(f(`POST /v1/admin/config/password-resets`,{header:t,body:{agents:e},timeoutMs:lr}))
;i.value=n.passwords,ur(n.version)
}
,u=()=>{i.value&&n?.(),r.value=!1,i.value=null
}
,[d,m]=i.value??[]
;return w(p,{children:[w(T,{small:!0,onClick:()=>r.value=!0,children:B(`agent.reset`,c)}),r.value&&w(ct,{title:B(`agent.reset`,c),action:i.value?void 0:B(`agent.resetNow`),disabled:a.value,error:o.value,onSubmit:()=>void s(l),onClose:u,children:[w(`p`,{role:`status`,children:B(i.value?`agent.resetDone`:`agent.resetExplain`,c)}),d&&!m&&w(sa,{text:d.password,label:B(`agent.temporary`)}),m&&w(T,{icon:t,onClick:()=>function(e){let t=e.map(({name:e,password:t})=>`${e.replace(/^[+@-]/,`'$&`)},${t}\r
`)
,n=URL.createObjectURL(new Blob([`name,password\r
`,...t],{type:`text/csv`}))
;Object.assign(document.createElement(`a`),{href:n,download:`passwords.csv`}).click(),setTimeout(()=>URL.revokeObjectURL(n),6e4)
}(i.value??[]),children:B(`agent.download`)})]})]})}
function lo({agent:e}){let t=v(`closed`)
,{busy:n,error:r,run:i}=y(P)
,a=async()=>{await f(`POST /v1/admin/agents/{agent}/sign-out`,{path:{agent:e}}),t.value=`done`
}
;return w(p,{children:[w(T,{small:!0,onClick:()=>t.value=`asking`,children:B(`agent.signOut`)}),t.value!==`closed`&&w(ct,{title:B(`agent.signOut`),action:t.value===`asking`?B(`agent.signOutNow`):void 0,disabled:n.value,error:r.value,onSubmit:()=>void i(a),onClose:()=>t.value=`closed`,children:w(`p`,{role:`status`,children:B(t.value===`asking`?`agent.signOutExplain`:`agent.signOutDone`,{name:e})})})]})}
var uo=J(()=>S(()=>import(`./review-Review.js`),__vite__mapDeps([25,1,2,26]),import.meta.url))
,es=15e3
,ts=20
,Y=new l(async()=>(await C(`GET /v1/admin/integrations`,{})).integrations)
,ns=n(()=>Y.data.value?.filter(({status:e})=>e===`failing`).length??0)
;function rs(){return w(K,{title:B(`page.integrations`),children:w(W,{resource:Y,children:e=>e.length===0?w(`p`,{children:B(`health.none`)}):e.map(e=>{let{kind:t,name:n}=e
;return w(`div`,{class:`admin-status admin-rows`,children:[w(`h2`,{children:w(U,{to:O(t)?{section:t}:{section:t,name:n},children:L({section:t,name:n===t?``:n})})}),w(as,{integration:e})]},`${t} ${n}`)})})})}
function is({section:e,name:t}){let n=(Y.data.value??[]).filter(n=>n.kind===e&&(!t||n.name===t))
;return n.length===0?null:w(`section`,{class:`admin-status admin-rows`,"aria-label":B(`health.title`),children:[n.map(t=>w(as,{integration:t,isNamed:e===`push`},t.name)),e===`channel`&&w(cs,{name:t}),e===`channel`&&w(uo,{name:t}),(e===`channel`||e===`webhook`)&&w(us,{name:t})]})}
function as({integration:{kind:e,name:t,status:n,nodes:r},isNamed:i}){let a=v(null)
,{busy:o,error:s,run:c}=y(P)
,l=async()=>{a.value=null,a.value=await C(`POST /v1/admin/integrations/{kind}/{name}/test`,{path:{kind:e,name:t},timeoutMs:lr}),Y.load()
}
;return w(p,{children:[w(`div`,{class:`row`,children:[w(`b`,{class:n===`failing`?`failing`:``,children:[i&&`${t}: `,B(`health.${n}`)]}),w(T,{small:!0,"aria-disabled":o.value,"aria-label":B(`health.testLabel`,{name:t}),onClick:()=>void c(l),children:B(`health.test`)})]}),r.map(t=>w(os,{section:e,...t},t.node)),w(`div`,{role:`status`,children:o.value?B(`health.testing`):a.value&&w(ss,{section:e,...a.value})}),w(ot,{text:s.value})]})}
function os({node:e,last_success_at:t,last_error:n,circuit_open:r,section:i}){let a=[e,r&&B(`health.open`),t&&B(`health.success`,{time:E(t)}),n&&B(`health.error`,{time:E(n.at)})]
;return w(`p`,{class:`soft`,children:[a.filter(Boolean).join(` · `),` `,n&&w(p,{children:[`(`,w(q,{section:i,text:n.detail}),`)`]})]})}
function ss({stage:e,duration_ms:t,detail:n,findings:r,section:i}){return w(G,{kind:e?`warning`:`info`,children:[e?B(`health.stage.${e}`):B(`health.passed`,{time:t}),` `,w(q,{section:i,text:n}),w(`ul`,{class:`admin-words`,children:r.map(({text:e,fix:t})=>w(`li`,{children:[w(q,{text:e}),` `,t&&w(q,{text:t})]},e))})]})}
function cs({name:e}){let t=sr(()=>C(`GET /v1/channels`,{}),es,N.value).data.value?.channels.find(t=>t.name===e)
;return t?w(ls,{...t}):null}
function ls({status:e,last_received_at:t,last_bad_signature_at:n,last_error:r}){return w(p,{children:[e!==`ok`&&w(G,{kind:`warning`,children:[B(`channel.${e}`),`. `,r&&w(q,{text:r.detail}),` `,r?.fix&&w(q,{text:r.fix})]}),t&&w(`p`,{class:`soft`,children:B(`channel.received`,{time:E(t)})}),n&&w(`p`,{class:`soft`,children:B(`channel.badSignature`,{time:E(n)})})]})}
function us({name:e}){let t=v(!1)
;return w(p,{children:[w(T,{small:!0,"aria-expanded":t.value,onClick:()=>t.value=!t.value,children:B(`failed.title`)}),t.value&&w(ds,{name:e})]})}
function ds({name:e}){let t=b(()=>C(`GET /v1/records`,{query:{undelivered:e,limit:ts}}),e)
;return t.problem.value?.status===403?w(`p`,{children:B(`failed.forbidden`)}):w(W,{resource:t,children:({records:e,cursor:t})=>w(p,{children:[e.length===0&&w(`p`,{children:B(`failed.none`)}),w(`ul`,{class:`admin-words`,children:e.map(({session:e,service:t,started:n})=>w(`li`,{children:w(`a`,{href:s({view:`all`,open:e}),children:`${E(n)} · ${t}`})},e))}),t&&e.length>0&&w(`p`,{class:`soft`,children:B(`failed.newest`,{count:e.length})})]})})}
var X=30
;function ec({section:e,name:t}){let n=H()
,r=re()
,i=v(``)
,a=F(`agent`)>X
,o=b(()=>eo(`agent`,{q:i.peek()||(F(`agent`)>X?t:``),limit:X}),t,`${N} ${i}`)
,s=({values:t},n=`${e}s`)=>dr(t[n]).map(String)
,c=e=>s(e,`roles`).some(e=>/^(agent|bot)$/i.test(e))
,l=to(o.data.value??[],n.entries.value)(`agent`)
,u=e===`queue`?l.filter(c):l
,d=e=>s(e).includes(t)
,f=r=>n.put(r,{...r.values,[`${e}s`]:la(s(r),t)})
,p=o.data.value&&!a&&F(`sign_in`)===0&&!u.some(d)
,m=B(`members.${e}`)
;return w(`div`,{class:`admin-fields`,children:w(`div`,{class:`admin-field`,role:`group`,"aria-labelledby":r,"aria-describedby":`${r}-notes`,children:[w(`span`,{class:`name`,id:r,children:m}),w(`div`,{children:[w(`div`,{class:`control admin-rows`,children:[a&&w(da,{label:B(`members.search`),onSearch:e=>i.value=e}),w(W,{resource:o,children:()=>w(`div`,{class:`admin-checks`,children:u.map(e=>w(ca,{checked:d(e),onToggle:()=>f(e),children:[e.title,u.some(t=>t!==e&&t.title===e.title)&&` (${e.name})`]},e.name))})})]}),w(`div`,{class:`admin-notes`,id:`${r}-notes`,children:[p&&w(`p`,{class:`warning`,children:[w(st,{size:`small`}),` `,B(`members.none`)]}),w(`p`,{children:[w(aa,{text:B(`members.${e}.about`),lang:document.documentElement.lang}),` `,a&&B(`members.more`,{count:X})]})]})]})]})})}
var tc=5
;function nc(){let e=cn()
,t=b(()=>nr(`service`,{limit:tc,cursor:e.cursors.peek().at(-1)}),``,`${N} ${e.cursor}`)
;return w(p,{children:[w(W,{resource:t,children:({version:e,entries:t})=>t.map(({name:t,values:n})=>{let r={section:`service`,name:t,version:e,base:n}
;return w(`div`,{class:`admin-status admin-rows`,role:`group`,"aria-label":L(r),children:[w(`h2`,{dir:`auto`,children:L(r)}),w(ea,{stored:r,only:[`keep`]})]},t)})}),w(on,{pages:e,next:t.data.value?.cursor}),w(`h2`,{children:B(`retention.other`)})]})}
var rc=J(()=>S(()=>import(`./flow-FlowEditor.js`),__vite__mapDeps([27,1,2,28,3,12,7,29,30,4,31,32,33,34,6,35]),import.meta.url))
,ic=J(()=>S(()=>import(`./channel-ChannelSetup.js`),__vite__mapDeps([36,1,2,7,3,4,37,28,12,29,38,14,39,11,40]),import.meta.url))
,ac=J(()=>S(()=>import(`./service-ServicePage.js`),__vite__mapDeps([41,1,2,28,3,12,7,29,37,11,4,6,30,34,31,42,14,43]),import.meta.url))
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
,d=s&&!l&&!u&&w(p,{children:[e===`agent`&&a?.base&&w(so,{agent:t}),w(T,{small:!0,bare:!0,onClick:c,children:B(t?`entry.delete`:`entry.remove`)})]})
;return w(K,{title:t?V(o??a??r):I(e),parent:t&&w(U,{to:{section:e},children:I(e)}),actions:d,children:[!t&&w(ra,{section:e,path:[],schema:j(e)}),e===`privacy`&&w(nc,{}),w(W,{resource:i,children:e=>w(sc,{stored:e})})]})}
function sc({stored:e}){let t=H()
,{section:n,name:r}=e
,i=t.find(e)
,{base:a}=i??e
,o=i?i.values:a
,s=ui(t,e)
;if(!o)return w(cc,{stored:e});if(n===`flow`)return w(rc,{stored:e,values:o,...s});let c=w(p,{children:[e.base&&w(is,{section:n,name:r}),s.errors.filter(({key:e})=>!e).map(({message:e})=>w(G,{kind:`error`,children:w(aa,{text:e,section:n,name:r})},e))]})
;return n===`channel`?w(ic,{stored:e,values:o,status:c}):w(p,{children:[c,(n===`queue`||n===`unit`&&!ii.value)&&w(ec,{section:n,name:r}),n===`service`?w(ac,{stored:e,values:o}):w(ea,{stored:e})]})}
function cc({stored:e}){let t=H()
,n=t.find(e)!==void 0
;return e.name&&!n?w(`p`,{children:B(`entry.missing`,{name:e.name})}):w(`div`,{class:`admin-rows`,children:[w(`p`,{children:B(n?`entry.deleted`:`entry.notSetUp`)}),w(T,{onClick:()=>n?t.revert(e,[]):t.put(e,{}),children:B(n?`entry.keep`:`entry.setUp`)})]})}
var lc=[{name:`home`,Icon:se,ids:[`page:`]},{name:`chat`,Icon:rt,ids:[`service`,`hours`,`push`,`service_defaults`]},{name:`channels`,Icon:ce,ids:[`channel`,`mail`,`messaging`]},{name:`team`,Icon:o,ids:[`agent`,`page:import`,`accounts`,`sign_in`]},{name:`routing`,Icon:lt,ids:[`queue`,`skill`,`workbin`,`routing`]},{name:`automation`,Icon:it,ids:[`flow`,`bot`,`model`]},{name:`content`,Icon:nt,ids:[`tag`,`link:articles`,`knowledge`,`link:responses`]},{name:`integrations`,Icon:ie,ids:[`page:integrations`,`webhook`,`key`,`crm_link`,`gms`]},{name:`privacy`,Icon:de,ids:[`privacy`,`page:privacy`,`mask`,`page:audit`]},{name:`settings`,Icon:ue,ids:[`page:versions`,`unit`,`contacts`,`reports`,`storage`]}]
;function uc(){let e=(e,t)=>({id:`page:${e}`,title:B(t),to:e?{page:e}:{}})
;return[...(A.data.value?.[`x-order`]??[]).map(e=>({id:e,title:I(e),to:{section:e}})),...io.map(({name:t,title:n})=>e(t,n)),e(``,`page.home`),e(`versions`,`page.versions`),e(`integrations`,`page.integrations`),{id:`link:articles`,title:B(`nav.articles`),to:{},href:`${d(`responses`)}?tab=articles`},{id:`link:responses`,title:B(`nav.responses`),to:{},href:d(`responses`)}]}
function Z(){let e=uc()
,t=lc.flatMap(({ids:e})=>e)
;return lc.map(({name:n,Icon:r,ids:i})=>{let a=n===`settings`?e.filter(({id:e})=>!t.includes(e)):[]
;return{name:n,Icon:r,places:[...i.flatMap(t=>e.filter(e=>e.id===t)),...a]}})}
function Q({id:e}){let{page:t=``,section:n}=x.value
;return e===(t||!n?`page:${t}`:n)}
var dc=J(()=>S(()=>import(`./setup-Checklist.js`),__vite__mapDeps([44,1,2,3,7,11,4,13,12,28,29,6,45,24,21,14,42,43,46]),import.meta.url))
;function el(){let e=N.value
,t=b(async()=>e>1?en(e):null,String(e)).data.value
,n=!M.value&&F(`service`)>0
,r=n?no.value!==null:!M.value
,i=w(T,{small:!0,bare:!0,onClick:()=>no.value=r?null:`team`,children:B(r?`home.hide`:`home.show`)})
;return w(K,{title:B(r?`home.steps`:`page.home`),actions:n&&i,children:[D.value<4&&w(G,{kind:`warning`,children:[B(D.value<3?`level.low`:`level.previous`),` `,w(U,{to:{section:`storage`},children:I(`storage`)})]}),t&&w(ln,{detail:t}),w(r?dc:tl,{}),t&&!r&&w(p,{children:[w(`h2`,{children:B(`home.latest`)}),w(`p`,{children:[w(U,{to:{page:`versions`,version:String(e)},children:B(`versions.number`,{version:e})}),` `,w(`span`,{class:`soft`,children:[nn(t.author),t.note].filter(Boolean).join(` · `)})]}),w(un,{changes:t.changes,count:t.change_count})]})]})}
function tl(){return w(`ul`,{class:`admin-tasks`,children:Z().map(({name:e,Icon:t,places:[n]})=>e!==`home`&&n&&w(`li`,{children:w(U,{to:n.to,children:[w(t,{size:`large`}),w(`b`,{children:B(`area.${e}`)}),w(`span`,{class:`soft`,children:B(`area.${e}.about`)})]})},e))})}
var nl={flow:J(()=>S(()=>import(`./flow-FlowTemplates.js`),__vite__mapDeps([47,1,2,30,3,7,32,33,6,31]),import.meta.url)),channel:J(()=>S(()=>import(`./channel-ChannelTiles.js`),__vite__mapDeps([48,1,2,49,50,51,52,30,3,7,32,33,6,38]),import.meta.url))}
,rl=10
,il=({base:e,values:t})=>B(t?e?`state.changed`:`state.new`:`state.deleted`)
;function al({section:e}){let t=H()
,n=v(``)
,r=v(!1)
,i=v([])
,o=cn()
,s=b(()=>nr(e,{q:n.peek(),cursor:o.cursors.peek().at(-1)}),e,JSON.stringify([N.value,n.value,o.cursor]))
,l=t.entries.value.filter(t=>t.section===e&&!t.base)
,{field:u}=x.value
,d=s.data.value?.total===1&&l.length===0&&!n.value&&s.data.value.entries[0]?.name
;c(()=>{u&&d&&dt({name:d})
},[u,d]);
let f=e===`agent`&&!M.value
,m=e=>{o.cursors.value=[],n.value=e
}
,h=nl[e]
,g=!h||n.value!==``||F(e)>rl
,ee=!h&&w(T,{small:!0,icon:a,onClick:()=>r.value=!0,children:B(`list.new`)})
;return w(K,{title:I(e),actions:w(p,{children:[ee,e===`agent`&&w(oo,{primary:!0})]}),children:[w(ra,{section:e,path:[],schema:j(e)}),u&&w(G,{children:B(`list.choose`,{label:z(e,u.split(`.`))})}),g&&w(`div`,{class:`row wrap admin-search`,children:[w(da,{label:B(`list.search`),onSearch:m}),w(`span`,{class:`soft grow`,role:`status`,children:s.data.value&&B(`list.count`,{count:s.data.value.total})}),i.value.length>0&&w(co,{agents:i.value,onDone:()=>i.value=[]})]}),w(W,{resource:s,children:({entries:t})=>{let r=[...l.filter(({name:e})=>!t.some(t=>t.name===e)),...t]
;return r.length===0?g&&w(`p`,{children:B(n.value?`list.noMatch`:`list.empty`)}):w(ol,{section:e,rows:r,selected:f?i:void 0})}}),w(on,{pages:o,next:s.data.value?.cursor}),h&&w(h,{}),r.value&&w(ro,{section:e,onClose:()=>r.value=!1})]})}
function ol({section:e,rows:t,selected:n}){let r=H()
,i=ai(e)
,a=ua(i,ir(i,void 0)).filter(({name:t})=>!or(e,[t]))
,{field:o}=x.value
,s=t.map(({name:e})=>e)
,c=new Set(n?.value)
,l=s.every(e=>c.has(e))
;return w(`table`,{class:`admin-table admin-entries`,children:[w(`thead`,{children:w(`tr`,{children:[n&&w(`td`,{children:w(`input`,{type:`checkbox`,"aria-label":B(`list.selectAll`),checked:l,onChange:()=>{let e=[...c].filter(e=>!s.includes(e))
;n&&(n.value=l?e:[...e,...s])
}})}),w(`th`,{children:B(`list.name`)}),a.map(({name:t})=>w(`th`,{children:z(e,[t])},t))]})}),w(`tbody`,{children:t.map(({name:t,values:i})=>{let s=r.find({section:e,name:t})
;return w(`tr`,{children:[n&&w(`td`,{children:w(`input`,{type:`checkbox`,"aria-label":B(`list.select`,{name:t}),checked:c.has(t),onChange:()=>n.value=la(n.value,t)})}),w(`th`,{scope:`row`,children:[w(U,{to:{section:e,name:t,...o&&{field:o}},children:V(s??{section:e,name:t,values:i})}),` `,s&&w(`span`,{class:`chip`,children:il(s)}),e===`agent`&&w(`p`,{class:`soft small-text`,children:[...new Set([t,i?.email??t])].join(` · `)})]}),a.map(({name:e,schema:t})=>{let n=ar(s?.values??i,e)??oi(t)
;return w(`td`,{children:n===void 0?``:cr(t,n)},e)})]},t)})})]})}
var sl={unit:`business units divisions departments subsidiary tenants Geschäftsbereich Einheiten Abteilung Mandant`,queue:`departments groups Abteilung Gruppe`,workbin:`workbins snoozed parked`,flow:`menu buttons workflow chatbot Menü`,agent:`users staff colleagues invite Benutzer Mitarbeiter einladen`,hours:`business working office schedule Geschäftszeiten`,service:`website snippet embed install code Webseite einbinden`,channel:`WhatsApp Telegram SMS Twilio Facebook Messenger Instagram WeChat Apple mailbox Postfach`,"page:privacy":`erase forget remove delete customer GDPR Kunden löschen vergessen`,"service.appearance.accent":`colour theme`,"service.ask_rating":`CSAT feedback`,"service.leave_message":`offline away`,"accounts.notify":`notifications digest alerts`,"accounts.second_factor":`2FA MFA two-factor`,sign_in:`SSO single sign-on`}
,cl=12
;function ll(){let e=A.data.value??{}
,t=Z().flatMap(({name:e,places:t})=>t.map(t=>({...t,context:B(`area.${e}`),words:[t.id,ta(t.id,[]),j(t.id).description]})))
,n=ia(e).filter(({section:e,path:t})=>!or(e,t)).map(t=>{let{section:n,path:r}=t
,i=oa(e,t)
,a=[n,...r].join(`.`)
;return{id:a,title:z(n,r),to:na(t),context:[I(n),ri(n,r.slice(0,-1))].filter(Boolean).join(` › `),words:[a,ta(n,r),i.description,ei(i[`x-group`]??``),...rr(i).map(ni)]}})
;return[...t,...n]}
function ul(e){let t=_(e).trim()
,n=(...e)=>{let n=_(e.join(` `))
;return t.split(/\s+/).every(e=>n.includes(e))}
,r=({id:e,title:r,context:i})=>[_(r)===t,n(r),n(r,i,sl[e]),!0].indexOf(!0)
;return ll().filter(({id:e,title:t,context:r,words:i})=>n(t,r,sl[e],...i)).sort((e,t)=>r(e)-r(t))}
function dl({query:e}){let t=ul(e)
;return w(p,{children:[w(`p`,{class:`soft small-text`,role:`status`,children:t.length>0?B(`reference.found`,{shown:Math.min(cl,t.length),count:t.length}):B(`search.none`)}),w(`ul`,{class:`admin-results`,children:t.slice(0,cl).map(({id:e,title:t,context:n,to:r,href:i})=>w(`li`,{children:w(U,{to:i??r,children:[w(`span`,{children:t}),` `,w(`span`,{class:`soft small-text`,children:n})]})},e))})]})}
var eu=100
;function tu(){let e=v(!1)
,t=v(``)
,n=m(null)
;return ee(()=>{e.value=!1,t.value=``
},[x.value]),w(`nav`,{ref:n,class:`admin-nav ${e.value?`expanded`:``}`,"aria-label":B(`title`),onKeyDown:e=>{let r=[...n.current?.querySelectorAll(`[type=search], .admin-results a`)??[]]
,i=r.indexOf(e.target)
;if(!(i<0||e.isComposing)){if(e.key===`ArrowDown`)r[i+1]?.focus();
else if(e.key===`ArrowUp`)r[i-1]?.focus();
else if(e.key===`Enter`&&i===0)r[1]?.click();
else if(e.key===`Escape`)t.value=``,r[0]?.focus();
else return;e.preventDefault()
}},children:[w(`div`,{class:`row`,children:[w(T,{bare:!0,class:`admin-menu`,icon:oe,"aria-expanded":e.value,onClick:()=>e.value=!e.value,children:B(`nav.menu`)}),w(`input`,{type:`search`,class:`field`,maxLength:eu,"aria-label":B(`search.label`),placeholder:B(`search.label`),value:t.value,onInput:({currentTarget:e})=>t.value=e.value})]}),t.value.trim()?w(dl,{query:t.value}):w(nu,{}),w(ca,{checked:k.value,onToggle:()=>k.value=!k.value,children:B(`nav.technical`)})]})}
function nu(){let e=ns.value
;return w(`ul`,{class:`admin-areas`,children:Z().map(({name:t,Icon:n,places:r})=>w(`li`,{class:r.some(Q)?`open`:``,children:[w(U,{to:r[0]?.to??{},"aria-current":r.length===1&&r.some(Q)?`page`:void 0,children:[w(n,{}),w(`span`,{class:`cut grow`,children:B(`area.${t}`)}),` `,t===`integrations`&&e>0&&w(`b`,{class:`failing small-text`,children:B(`health.count`,{count:e})})]}),r.length>1&&w(`ul`,{children:r.map(e=>w(ru,{place:e},e.id))})]},t))})}
function ru({place:e}){let{id:t,title:n,to:r,href:i}=e
,a=H().entries.value.some(({section:e})=>e===t)
;return w(`li`,{children:w(U,{to:i??r,"aria-current":Q(e)?`page`:void 0,children:[w(`span`,{class:`cut grow`,children:n}),` `,a&&w(`span`,{class:`unseen`,children:B(`state.changed`)}),a?w(ne,{size:`small`}):w(`span`,{class:`soft small-text`,children:!O(t)&&F(t)||``})]})})}
var iu=15e3
,$=3
;function au(){let e=sr(()=>C(`GET /v1/admin/retention`,{}),iu,N.value).data.value
,t=(e?.rules??[]).flatMap(({pending:e,...t})=>e?[{...t,...e}]:[])
;return t.length===0&&!e?.paused?null:w(`section`,{class:`admin-banner`,"aria-label":B(`retention.title`),children:[e?.paused&&w(`p`,{children:[B(`retention.paused`),` `,w(U,{to:{page:`privacy`},children:B(`page.privacy`)})]}),t.slice(0,$).map(({kind:e,service:t,keep:n,effective_at:r})=>w(`p`,{children:[B(`retention.${e}`,{service:V({section:`service`,name:t??``}),keep:cr({"x-kind":`duration`},n),time:tt(r)}),` `,w(U,{to:t?{section:`service`,name:t,field:`keep`}:{section:`privacy`},children:B(`retention.review`)})]},`${e} ${t}`)),t.length>$&&w(U,{to:{page:`privacy`},children:B(`words.more`,{count:t.length-$})})]})}
var ou=new Map(io.map(({name:e,title:t,load:n})=>[e,J(n,t)]))
;function su({who:t}){let n=at(()=>new e(t,{store:new u(`sessionStorage`,`holdfast.admin.`),onFrame(){}}),[])
,i=at(()=>new li(t.agent),[])
;c(()=>(n.start(),()=>n.stop()),[]),c(()=>g.value?er():void 0,[g.value]);
let a=g.value&&R.problem.value?.status!==403
;return w(si.Provider,{value:i,children:w(r,{page:`admin`,socket:n,status:a&&w(cu,{}),children:a&&R.data.value&&A.data.value?w(lu,{}):w(`main`,{class:`admin denied`,children:w(K,{title:B(`title`),children:a?w(W,{resource:R.data.value?A:R,children:()=>null}):w(G,{kind:`error`,children:B(`notAdmin`)})})})})})}
function cu(){return R.data.value?w(`span`,{class:`cut`,children:[B(`status.version`,{version:N.value}),M.value&&` · ${B(`status.readOnly`)}`]}):null}
function lu(){let e=H()
;return c(()=>e.start(),[]),c(()=>void tr.load(),[N.value]),c(()=>void Y.load(),[N.value]),c(()=>ti(Y,es),[]),w(`main`,{class:`admin`,children:[w(tu,{}),w(`div`,{class:`admin-page`,children:[D.value>=3&&w(au,{}),w(`div`,{class:`admin-work`,children:w(uu,{})}),w(rn,{})]}),w(tn,{})]})}
function uu(){let{page:e,version:t,section:n,name:r=``}=x.value
,i=H().generation.value
,a=ou.get(e??``)
;return a?w(a,{}):e===`integrations`?w(rs,{}):e===`versions`?t?w(an,{version:Number(t)},t):w(sn,{}):!n||!j(n)[`x-kind`]?w(el,{}):!r&&!O(n)?w(al,{section:n},n):w(oc,{section:n,name:O(n)?``:r},`${n} ${r} ${i}`)}
var du=document.getElementById(`page`)
;await et(navigator.languages,ut),du&&ae(w(function(){let e=i.value
;return e?w(su,{who:e},e.agent):w(h,{})},{}),du);

const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./import-ImportPage.js`,`./shared.js`,`./shared.css`,`./words.js`,`./Notice.js`,`./Sheet.js`,`./NewEntry.js`,`./Link.js`,`./name.js`,`./ImportPage.css`,`./audit-AuditPage.js`,`./Versions.js`,`./Loaded.js`,`./Fold.js`,`./Consequences.js`,`./Prose.js`,`./Copy.js`,`./Versions.css`,`./AuditPage.css`,`./privacy-PrivacyPage.js`,`./channels.js`,`./talk.js`,`./macros.js`,`./talk.css`,`./channels.css`,`./labels.js`,`./PrivacyPage.css`,`./accounts-Account.js`,`./LinkResult.js`,`./Account.css`,`./accounts-Invite.js`,`./Invite.js`,`./review-Review.js`,`./Review.css`,`./flow-FlowEditor.js`,`./Fields.js`,`./Fields.css`,`./catalog.js`,`./templates.js`,`./Tile.js`,`./Tile.css`,`./edit.js`,`./FlowEditor.css`,`./channel-ChannelSetup.js`,`./EntryForm.js`,`./providers.js`,`./Advice.js`,`./ChannelSetup.css`,`./sections-ActionTest.js`,`./ArgumentFields.js`,`./Values.js`,`./Values.css`,`./rules-RuleEditor.js`,`./rules.js`,`./i18n.js`,`./PlaceholderButtons.js`,`./rules.css`,`./service-ServicePage.js`,`./Preview.js`,`./Preview.css`,`./setup-Checklist.js`,`./progress.js`,`./Checklist.css`,`./flow-FlowTemplates.js`,`./channel-ChannelTiles.js`,`./rules-Rules.js`]))=>i.map(i=>d[i])
;import{C as e,Cn as t,En as n,Ir as r,J as i,Jr as a,Mt as o,Pr as s,Q as c,R as l,S as u,Sn as d,Tr as f,Tt as p,Ut as m,Vt as h,Wr as g,Wt as _,X as ee,Xr as v,Xt as te,Z as ne,Zn as y,_n as re,an as ie,ar as ae,br as oe,ci as se,cn as ce,di as b,ei as le,en as ue,fi as de,ft as x,jt as et,k as S,kr as tt,mn as nt,oi as rt,pt as C,ri as it,rr as at,si as ot,sn as st,tr as w,ui as T,ut as ct,vn as lt,vt as ut,yt as dt}from"./shared.js";import{a as en,c as tn,i as nn,l as rn,n as an,o as on,r as sn,s as cn,t as ln,u as un}from"./Versions.js";import{A as dn,B as er,C as tr,D as E,E as D,F as O,I as nr,J as rr,L as k,M as ir,O as ar,P as A,T as j,W as or,Z as sr,_ as M,a as N,b as P,c as F,ct as cr,d as I,f as lr,g as ur,i as L,j as R,k as dr,l as z,lt as ei,r as B,s as ti,t as ni,u as ri,ut as V,w as ii,x as ai,z as oi}from"./words.js";import{a as H,i as si,n as ci,r as li,t as U}from"./Link.js";import{t as W}from"./Loaded.js";import{t as G}from"./Notice.js";import{t as K}from"./Sheet.js";import{n as ui,r as di,t as ea}from"./EntryForm.js";import{a as ta,i as na,n as ra,o as ia,r as aa,t as oa}from"./Prose.js";import{n as q,t as J}from"./Advice.js";import{n as sa}from"./Copy.js";import{c as ca,l as la,m as ua,n as da}from"./Fields.js";import{n as eo,t as to}from"./catalog.js";import{n as no}from"./progress.js";import{t as ro}from"./NewEntry.js";var io=[{name:`import`,title:`page.import`,load:()=>g(()=>import(`./import-ImportPage.js`),__vite__mapDeps([0,1,2,3,4,5,6,7,8,9]),import.meta.url)},{name:`audit`,title:`page.audit`,load:()=>g(()=>import(`./audit-AuditPage.js`),__vite__mapDeps([10,1,2,3,7,4,5,11,12,13,14,15,16,17,18]),import.meta.url)},{name:`privacy`,title:`page.privacy`,load:()=>g(()=>import(`./privacy-PrivacyPage.js`),__vite__mapDeps([19,1,2,3,5,20,21,22,23,24,4,25,11,7,12,13,14,15,16,17,26]),import.meta.url)}]
,ao=q(()=>g(()=>import(`./accounts-Account.js`),__vite__mapDeps([27,1,2,3,28,16,29]),import.meta.url))
,oo=q(()=>g(()=>import(`./accounts-Invite.js`),__vite__mapDeps([30,31,1,2,3,28,16]),import.meta.url))
;function so({agent:e}){return n(b,{children:[n(ao,{agent:e}),!j.value&&n(co,{agents:[e]}),n(lo,{agent:e})]})}
function co({agents:e,onDone:t}){let r=v(!1)
,i=v(null)
,{busy:a,error:o,run:s}=x(N)
,c={count:e.length,name:e[0]??``}
,l=async()=>{let t={"If-Match":String(M.peek()),"Idempotency-Key":f()}
,n=await dn(ae(`POST /v1/admin/config/password-resets`,{header:t,body:{agents:e},timeoutMs:ur}))
;i.value=n.passwords,dr(n.version)
}
,u=()=>{i.value&&t?.(),r.value=!1,i.value=null
}
,[d,h]=i.value??[]
;return n(b,{children:[n(p,{small:!0,onClick:()=>r.value=!0,children:V(`agent.reset`,c)}),r.value&&n(dt,{title:V(`agent.reset`,c),action:i.value?void 0:V(`agent.resetNow`),disabled:a.value,error:o.value,onSubmit:()=>void s(l),onClose:u,children:[n(`p`,{role:`status`,children:V(i.value?`agent.resetDone`:`agent.resetExplain`,c)}),d&&!h&&n(sa,{text:d.password,label:V(`agent.temporary`)}),h&&n(p,{icon:m,onClick:()=>function(e){let t=e.map(({name:e,password:t})=>`${e.replace(/^[+@-]/,`'$&`)},${t}\r
`)
,n=URL.createObjectURL(new Blob([`name,password\r
`,...t],{type:`text/csv`}))
;Object.assign(document.createElement(`a`),{href:n,download:`passwords.csv`}).click(),setTimeout(()=>URL.revokeObjectURL(n),6e4)
}(i.value??[]),children:V(`agent.download`)})]})]})}
function lo({agent:e}){let t=v(`closed`)
,{busy:r,error:i,run:a}=x(N)
,o=async()=>{await ae(`POST /v1/admin/agents/{agent}/sign-out`,{path:{agent:e}}),t.value=`done`
}
;return n(b,{children:[n(p,{small:!0,onClick:()=>t.value=`asking`,children:V(`agent.signOut`)}),t.value!==`closed`&&n(dt,{title:V(`agent.signOut`),action:t.value===`asking`?V(`agent.signOutNow`):void 0,disabled:r.value,error:i.value,onSubmit:()=>void a(o),onClose:()=>t.value=`closed`,children:n(`p`,{role:`status`,children:V(t.value===`asking`?`agent.signOutExplain`:`agent.signOutDone`,{name:e})})})]})}
var uo=q(()=>g(()=>import(`./review-Review.js`),__vite__mapDeps([32,1,2,33]),import.meta.url))
,es=15e3
,ts=20
,Y=new ct(async()=>(await y(`GET /v1/admin/integrations`,{})).integrations)
,ns=le(()=>Y.data.value?.filter(({status:e})=>e===`failing`).length??0)
;function rs(){return n(K,{title:V(`page.integrations`),children:n(W,{resource:Y,children:e=>e.length===0?n(`p`,{children:V(`health.none`)}):e.map(e=>{let{kind:t,name:r}=e
;return n(`div`,{class:`admin-status admin-rows`,children:[n(`h2`,{children:n(U,{to:D(t)?{section:t}:{section:t,name:r},children:L({section:t,name:r===t?``:r})})}),n(as,{integration:e})]},`${t} ${r}`)})})})}
function is({section:e,name:t}){let r=(Y.data.value??[]).filter(n=>n.kind===e&&(!t||n.name===t))
;return r.length===0?null:n(`section`,{class:`admin-status admin-rows`,"aria-label":V(`health.title`),children:[r.map(t=>n(as,{integration:t,isNamed:e===`push`},t.name)),e===`channel`&&n(cs,{name:t}),e===`channel`&&n(uo,{name:t}),(e===`channel`||e===`webhook`)&&n(us,{name:t})]})}
function as({integration:{kind:e,name:t,status:r,nodes:i},isNamed:a}){let o=v(null)
,{busy:s,error:c,run:l}=x(N)
,u=async()=>{o.value=null,o.value=await y(`POST /v1/admin/integrations/{kind}/{name}/test`,{path:{kind:e,name:t},timeoutMs:ur}),Y.load()
}
;return n(b,{children:[n(`div`,{class:`row`,children:[n(`b`,{class:r===`failing`?`failing`:``,children:[a&&`${t}: `,V(`health.${r}`)]}),n(p,{small:!0,"aria-disabled":s.value,"aria-label":V(`health.testLabel`,{name:t}),onClick:()=>void l(u),children:V(`health.test`)})]}),i.map(t=>n(os,{section:e,...t},t.node)),n(`div`,{role:`status`,children:s.value?V(`health.testing`):o.value&&n(ss,{section:e,...o.value})}),n(ut,{text:c.value})]})}
function os({node:e,last_success_at:t,last_error:r,circuit_open:i,section:a}){let o=[e,i&&V(`health.open`),t&&V(`health.success`,{time:s(t)}),r&&V(`health.error`,{time:s(r.at)})]
;return n(`p`,{class:`soft`,children:[o.filter(Boolean).join(` · `),` `,r&&n(b,{children:[`(`,n(J,{section:a,text:r.detail}),`)`]})]})}
function ss({stage:e,duration_ms:t,detail:r,findings:i,section:a}){return n(G,{kind:e?`warning`:`info`,children:[e?V(`health.stage.${e}`):V(`health.passed`,{time:t}),` `,n(J,{section:a,text:r}),n(`ul`,{class:`admin-words`,children:i.map(({text:e,fix:t})=>n(`li`,{children:[n(J,{text:e}),` `,t&&n(J,{text:t})]},e))})]})}
function cs({name:e}){let t=ei(()=>y(`GET /v1/channels`,{}),es,M.value).data.value?.channels.find(t=>t.name===e)
;return t?n(ls,{...t}):null}
function ls({status:e,last_received_at:t,last_bad_signature_at:r,last_error:i}){return n(b,{children:[e!==`ok`&&n(G,{kind:`warning`,children:[V(`channel.${e}`),`. `,i&&n(J,{text:i.detail}),` `,i?.fix&&n(J,{text:i.fix})]}),t&&n(`p`,{class:`soft`,children:V(`channel.received`,{time:s(t)})}),r&&n(`p`,{class:`soft`,children:V(`channel.badSignature`,{time:s(r)})})]})}
function us({name:e}){let t=v(!1)
;return n(b,{children:[n(p,{small:!0,"aria-expanded":t.value,onClick:()=>t.value=!t.value,children:V(`failed.title`)}),t.value&&n(ds,{name:e})]})}
function ds({name:e}){let t=C(()=>y(`GET /v1/records`,{query:{undelivered:e,limit:ts}}),e)
;return t.problem.value?.status===403?n(`p`,{children:V(`failed.forbidden`)}):n(W,{resource:t,children:({records:e,cursor:t})=>n(b,{children:[e.length===0&&n(`p`,{children:V(`failed.none`)}),n(`ul`,{class:`admin-words`,children:e.map(({session:e,service:t,started:r})=>n(`li`,{children:n(`a`,{href:ne({view:`all`,open:e}),children:`${s(r)} · ${t}`})},e))}),t&&e.length>0&&n(`p`,{class:`soft`,children:V(`failed.newest`,{count:e.length})})]})})}
var X=30
;function ec({section:e,name:r}){let i=H()
,a=se()
,o=v(``)
,s=P(`agent`)>X
,c=C(()=>eo(`agent`,{q:o.peek()||(P(`agent`)>X?r:``),limit:X}),r,`${M} ${o}`)
,l=({values:t},n=`${e}s`)=>rr(t[n]).map(String)
,u=e=>l(e,`roles`).some(e=>/^(agent|bot)$/i.test(e))
,d=to(c.data.value??[],i.entries.value)(`agent`)
,f=e===`queue`?d.filter(u):d
,p=e=>l(e).includes(r)
,m=t=>i.put(t,{...t.values,[`${e}s`]:ua(l(t),r)})
,h=c.data.value&&!s&&P(`sign_in`)===0&&!f.some(p)
,g=V(`members.${e}`)
;return n(`div`,{class:`admin-fields`,children:n(`div`,{class:`admin-field`,role:`group`,"aria-labelledby":a,"aria-describedby":`${a}-notes`,children:[n(`span`,{class:`name`,id:a,children:g}),n(`div`,{children:[n(`div`,{class:`control admin-rows`,children:[s&&n(ca,{label:V(`members.search`),onSearch:e=>o.value=e}),n(W,{resource:c,children:()=>n(`div`,{class:`admin-checks`,children:f.map(e=>n(la,{checked:p(e),onToggle:()=>m(e),children:[e.title,f.some(t=>t!==e&&t.title===e.title)&&` (${e.name})`]},e.name))})})]}),n(`div`,{class:`admin-notes`,id:`${a}-notes`,children:[h&&n(`p`,{class:`warning`,children:[n(t,{size:`small`}),` `,V(`members.none`)]}),n(`p`,{children:[n(ra,{text:V(`members.${e}.about`),lang:document.documentElement.lang}),` `,s&&V(`members.more`,{count:X})]})]})]})]})})}
var tc=5
;function nc(){let e=cn()
,t=C(()=>ar(`service`,{limit:tc,cursor:e.cursors.peek().at(-1)}),``,`${M} ${e.cursor}`)
;return n(b,{children:[n(W,{resource:t,children:({version:e,entries:t})=>t.map(({name:t,values:r})=>{let i={section:`service`,name:t,version:e,base:r}
;return n(`div`,{class:`admin-status admin-rows`,role:`group`,"aria-label":L(i),children:[n(`h2`,{dir:`auto`,children:L(i)}),n(ea,{stored:i,only:[`keep`]})]},t)})}),n(on,{pages:e,next:t.data.value?.cursor}),n(`h2`,{children:V(`retention.other`)})]})}
var rc=q(()=>g(()=>import(`./flow-FlowEditor.js`),__vite__mapDeps([34,1,2,35,3,15,7,13,36,37,4,38,39,40,41,8,42]),import.meta.url))
,ic=q(()=>g(()=>import(`./channel-ChannelSetup.js`),__vite__mapDeps([43,1,2,7,3,4,44,35,15,13,36,45,16,46,5,37,12,47]),import.meta.url))
,ac=q(()=>g(()=>import(`./sections-ActionTest.js`),__vite__mapDeps([48,1,2,49,50,51,3,13,4]),import.meta.url))
,oc=q(()=>g(()=>import(`./rules-RuleEditor.js`),__vite__mapDeps([52,1,2,35,3,15,7,13,36,44,37,53,54,55,4,8,6,56]),import.meta.url))
,sc=q(()=>g(()=>import(`./service-ServicePage.js`),__vite__mapDeps([57,1,2,35,3,15,7,13,36,44,12,4,6,8,37,41,38,58,16,59]),import.meta.url))
;function cc({section:e,name:t}){let r=H()
,i={section:e,name:t}
,a=di(i)
,o=a.data.value
,s=r.find(i)
,c=s?s.values:o?.base
,l=()=>{o&&r.put(o,void 0),t&&!o?.base&&ci({section:e})
}
,u=[`unit`,`privacy`].includes(e)&&ii.value
,d=e===`accounts`&&o?.base?.encryption_key!==void 0
,f=c&&!u&&!d&&n(b,{children:[e===`agent`&&o?.base&&n(so,{agent:t}),n(p,{small:!0,bare:!0,onClick:l,children:V(t?`entry.delete`:`entry.remove`)})]})
;return n(K,{title:t?B(s??o??i):I(e),parent:t&&n(U,{to:{section:e},children:I(e)}),actions:f,children:[!t&&n(oa,{section:e,path:[],schema:O(e)}),e===`privacy`&&n(nc,{}),n(W,{resource:a,children:e=>n(lc,{stored:e})})]})}
function lc({stored:e}){let t=H()
,{section:r,name:i}=e
,a=t.find(e)
,{base:o}=a??e
,s=a?a.values:o
,c=ui(t,e)
;if(!s)return n(dc,{stored:e});if(r===`flow`)return n(rc,{stored:e,values:s,...c});let l=n(b,{children:[r===`agent`&&e.base?.disabled===!0&&n(G,{kind:`warning`,children:V(`agent.disabled`)}),e.base&&n(is,{section:r,name:i}),e.base&&r===`action`&&n(ac,{name:i,base:e.base}),c.errors.filter(({key:e})=>!e).map(({message:e})=>n(G,{kind:`error`,children:n(ra,{text:e,section:r,name:i})},e))]})
;if(r===`channel`)return n(ic,{stored:e,values:s,status:l});let u=r===`service`?sc:r===`rule`?oc:uc
;return n(b,{children:[l,(r===`queue`||r===`unit`&&!ii.value)&&n(ec,{section:r,name:i}),n(u,{stored:e,values:s})]})}
var uc=({stored:e})=>n(ea,{stored:e,inherited:ir.value})
;function dc({stored:e}){let t=H()
,r=t.find(e)!==void 0
;return e.name&&!r?n(`p`,{children:V(`entry.missing`,{name:e.name})}):n(`div`,{class:`admin-rows`,children:[n(`p`,{children:V(r?`entry.deleted`:`entry.notSetUp`)}),n(p,{onClick:()=>r?t.revert(e,[]):t.put(e,{}),children:V(r?`entry.keep`:`entry.setUp`)})]})}
var el=[{name:`home`,Icon:h,ids:[`page:`]},{name:`chat`,Icon:o,ids:[`service`,`hours`,`push`,`service_defaults`]},{name:`channels`,Icon:st,ids:[`channel`,`mail`,`messaging`]},{name:`team`,Icon:ie,ids:[`agent`,`page:import`,`accounts`,`sign_in`]},{name:`routing`,Icon:lt,ids:[`queue`,`skill`,`workbin`,`routing`]},{name:`automation`,Icon:et,ids:[`rule`,`flow`,`bot`,`action`,`model`]},{name:`content`,Icon:re,ids:[`tag`,`link:articles`,`knowledge`,`link:responses`]},{name:`integrations`,Icon:te,ids:[`page:integrations`,`webhook`,`mcp`,`key`,`crm_link`,`gms`]},{name:`privacy`,Icon:d,ids:[`privacy`,`page:privacy`,`mask`,`page:audit`]},{name:`settings`,Icon:nt,ids:[`page:versions`,`unit`,`contacts`,`reports`,`storage`]}]
;function tl(){let e=(e,t)=>({id:`page:${e}`,title:V(t),to:e?{page:e}:{}})
;return[...(A.data.value?.[`x-order`]??[]).map(e=>({id:e,title:I(e),to:{section:e}})),...io.map(({name:t,title:n})=>e(t,n)),e(``,`page.home`),e(`versions`,`page.versions`),e(`integrations`,`page.integrations`),{id:`link:articles`,title:V(`nav.articles`),to:{},href:`${c(`responses`)}?tab=articles`},{id:`link:responses`,title:V(`nav.responses`),to:{},href:c(`responses`)}]}
function Z(){let e=tl()
,t=el.flatMap(({ids:e})=>e)
;return el.map(({name:n,Icon:r,ids:i})=>{let a=n===`settings`?e.filter(({id:e})=>!t.includes(e)):[]
;return{name:n,Icon:r,places:[...i.flatMap(t=>e.filter(e=>e.id===t)),...a]}})}
function Q({id:t}){let{page:n=``,section:r}=e.value
;return t===(n||!r?`page:${n}`:r)}
var nl=q(()=>g(()=>import(`./setup-Checklist.js`),__vite__mapDeps([60,1,2,3,7,12,4,14,15,35,13,36,6,8,61,31,28,16,58,59,62]),import.meta.url))
;function rl(){let e=M.value
,t=C(async()=>e>1?en(e):null,String(e)).data.value
,r=!j.value&&P(`service`)>0
,i=r?no.value!==null:!j.value
,a=n(p,{small:!0,bare:!0,onClick:()=>no.value=i?null:`team`,children:V(i?`home.hide`:`home.show`)})
;return n(K,{title:V(i?`home.steps`:`page.home`),actions:r&&a,children:[E.value<4&&n(G,{kind:`warning`,children:[V(E.value<3?`level.low`:`level.previous`),` `,n(U,{to:{section:`storage`},children:I(`storage`)})]}),t&&n(ln,{detail:t}),n(i?nl:il,{}),t&&!i&&n(b,{children:[n(`h2`,{children:V(`home.latest`)}),n(`p`,{children:[n(U,{to:{page:`versions`,version:String(e)},children:V(`versions.number`,{version:e})}),` `,n(`span`,{class:`soft`,children:[nn(t.author),t.note].filter(Boolean).join(` · `)})]}),n(un,{changes:t.changes,count:t.change_count})]})]})}
function il(){return n(`ul`,{class:`admin-tasks`,children:Z().map(({name:e,Icon:t,places:[r]})=>e!==`home`&&r&&n(`li`,{children:n(U,{to:r.to,children:[n(t,{size:`large`}),n(`b`,{children:V(`area.${e}`)}),n(`span`,{class:`soft`,children:V(`area.${e}.about`)})]})},e))})}
var al={flow:q(()=>g(()=>import(`./flow-FlowTemplates.js`),__vite__mapDeps([63,1,2,37,3,7,39,40,6,8,38]),import.meta.url)),channel:q(()=>g(()=>import(`./channel-ChannelTiles.js`),__vite__mapDeps([64,1,2,20,21,22,23,24,37,3,7,39,40,6,8,45]),import.meta.url))}
,ol=10
,sl=({base:e,values:t})=>V(t?e?`state.changed`:`state.new`:`state.deleted`)
;function cl({section:t}){let r=H()
,i=v(``)
,a=v(!1)
,o=v([])
,s=cn()
,c=C(()=>ar(t,{q:i.peek(),cursor:s.cursors.peek().at(-1)}),t,JSON.stringify([M.value,i.value,s.cursor]))
,l=r.entries.value.filter(e=>e.section===t&&!e.base)
,{field:d}=e.value
,f=c.data.value?.total===1&&l.length===0&&!i.value&&c.data.value.entries[0]?.name
;T(()=>{d&&f&&u({name:f})
},[d,f]);
let m=t===`agent`&&!j.value
,h=e=>{s.cursors.value=[],i.value=e
}
,g=al[t]
,_=!g||i.value!==``||P(t)>ol
,ee=!g&&n(p,{small:!0,icon:ce,onClick:()=>a.value=!0,children:V(`list.new`)})
;return n(K,{title:I(t),actions:n(b,{children:[ee,t===`agent`&&n(oo,{primary:!0})]}),children:[n(oa,{section:t,path:[],schema:O(t)}),d&&n(G,{children:V(`list.choose`,{label:z(t,d.split(`.`))})}),_&&n(`div`,{class:`row wrap admin-search`,children:[n(ca,{label:V(`list.search`),onSearch:h}),n(`span`,{class:`soft grow`,role:`status`,children:c.data.value&&V(`list.count`,{count:c.data.value.total})}),o.value.length>0&&n(co,{agents:o.value,onDone:()=>o.value=[]})]}),n(W,{resource:c,children:({entries:e})=>{let r=[...l.filter(({name:t})=>!e.some(e=>e.name===t)),...e]
;return r.length===0?_&&n(`p`,{children:V(i.value?`list.noMatch`:`list.empty`)}):n(ll,{section:t,rows:r,selected:m?o:void 0})}}),n(on,{pages:s,next:c.data.value?.cursor}),g&&n(g,{}),a.value&&n(ro,{section:t,onClose:()=>a.value=!1})]})}
function ll({section:t,rows:r,selected:i}){let a=H()
,o=ai(t)
,s=da(o,or(o,void 0)).filter(({name:e})=>!F(t,[e]))
,{field:c}=e.value
,l=r.map(({name:e})=>e)
,u=new Set(i?.value)
,d=l.every(e=>u.has(e))
;return n(`table`,{class:`admin-table admin-entries`,children:[n(`thead`,{children:n(`tr`,{children:[i&&n(`td`,{children:n(`input`,{type:`checkbox`,"aria-label":V(`list.selectAll`),checked:d,onChange:()=>{let e=[...u].filter(e=>!l.includes(e))
;i&&(i.value=d?e:[...e,...l])
}})}),n(`th`,{children:V(`list.name`)}),s.map(({name:e})=>n(`th`,{children:z(t,[e])},e))]})}),n(`tbody`,{children:r.map(({name:e,values:r})=>{let o=a.find({section:t,name:e})
;return n(`tr`,{children:[i&&n(`td`,{children:n(`input`,{type:`checkbox`,"aria-label":V(`list.select`,{name:e}),checked:u.has(e),onChange:()=>i.value=ua(i.value,e)})}),n(`th`,{scope:`row`,children:[n(U,{to:{section:t,name:e,...c&&{field:c}},children:B(o??{section:t,name:e,values:r})}),` `,r?.disabled===!0&&n(`span`,{class:`chip`,children:V(`state.disabled`)}),` `,o&&n(`span`,{class:`chip`,children:sl(o)}),t===`agent`&&n(`p`,{class:`soft small-text`,children:[...new Set([e,r?.email??e])].join(` · `)})]}),s.map(({name:e,schema:t})=>{let i=sr(o?.values??r,e)??er(t)
;return n(`td`,{children:i===void 0?``:lr(t,i)},e)})]},e)})})]})}
var ul={unit:`business units divisions departments subsidiary tenants Geschäftsbereich Einheiten Abteilung Mandant`,queue:`departments groups Abteilung Gruppe`,workbin:`workbins snoozed parked`,rule:`triggers automations assign distribute round robin escalate filter Auslöser verteilen`,flow:`menu buttons workflow chatbot Menü`,action:`tools functions refund order approval Werkzeuge Erstattung Bestellung Freigabe`,agent:`users staff colleagues invite Benutzer Mitarbeiter einladen`,hours:`business working office schedule Geschäftszeiten`,service:`website snippet embed install code Webseite einbinden`,channel:`WhatsApp Telegram SMS Twilio Facebook Messenger Instagram WeChat Apple mailbox Postfach`,"page:privacy":`erase forget remove delete customer GDPR Kunden löschen vergessen`,"service.appearance.accent":`colour theme`,"service.ask_rating":`CSAT feedback`,"service.leave_message":`offline away`,"accounts.notify":`notifications digest alerts`,"accounts.second_factor":`2FA MFA two-factor`,sign_in:`SSO single sign-on`}
,dl=12
;function eu(){let e=A.data.value??{}
,t=Z().flatMap(({name:e,places:t})=>t.map(t=>({...t,context:V(`area.${e}`),words:[t.id,na(t.id,[]),O(t.id).description]})))
,n=ta(e).filter(({section:e,path:t})=>!F(e,t)).map(t=>{let{section:n,path:r}=t
,i=ia(e,t)
,a=[n,...r].join(`.`)
;return{id:a,title:z(n,r),to:aa(t),context:[I(n),ri(n,r.slice(0,-1))].filter(Boolean).join(` › `),words:[a,na(n,r),i.description,ti(i[`x-group`]??``),...oi(i).map(ni)]}})
;return[...t,...n]}
function tu(e){let t=S(e).trim()
,n=(...e)=>{let n=S(e.join(` `))
;return t.split(/\s+/).every(e=>n.includes(e))}
,r=({id:e,title:r,context:i})=>[S(r)===t,n(r),n(r,i,ul[e]),!0].indexOf(!0)
;return eu().filter(({id:e,title:t,context:r,words:i})=>n(t,r,ul[e],...i)).sort((e,t)=>r(e)-r(t))}
function nu({query:e}){let t=tu(e)
;return n(b,{children:[n(`p`,{class:`soft small-text`,role:`status`,children:t.length>0?V(`reference.found`,{shown:Math.min(dl,t.length),count:t.length}):V(`search.none`)}),n(`ul`,{class:`admin-results`,children:t.slice(0,dl).map(({id:e,title:t,context:r,to:i,href:a})=>n(`li`,{children:n(U,{to:a??i,children:[n(`span`,{children:t}),` `,n(`span`,{class:`soft small-text`,children:r})]})},e))})]})}
var ru=100
;function iu(){let t=v(!1)
,r=v(``)
,i=rt(null)
;return ot(()=>{t.value=!1,r.value=``
},[e.value]),n(`nav`,{ref:i,class:`admin-nav ${t.value?`expanded`:``}`,"aria-label":V(`title`),onKeyDown:e=>{let t=[...i.current?.querySelectorAll(`[type=search], .admin-results a`)??[]]
,n=t.indexOf(e.target)
;if(!(n<0||e.isComposing)){if(e.key===`ArrowDown`)t[n+1]?.focus();
else if(e.key===`ArrowUp`)t[n-1]?.focus();
else if(e.key===`Enter`&&n===0)t[1]?.click();
else if(e.key===`Escape`)r.value=``,t[0]?.focus();
else return;e.preventDefault()
}},children:[n(`div`,{class:`row`,children:[n(p,{bare:!0,class:`admin-menu`,icon:ue,"aria-expanded":t.value,onClick:()=>t.value=!t.value,children:V(`nav.menu`)}),n(`input`,{type:`search`,class:`field`,maxLength:ru,"aria-label":V(`search.label`),placeholder:V(`search.label`),value:r.value,onInput:({currentTarget:e})=>r.value=e.value})]}),r.value.trim()?n(nu,{query:r.value}):n(au,{}),n(la,{checked:k.value,onToggle:()=>k.value=!k.value,children:V(`nav.technical`)})]})}
function au(){let e=ns.value
;return n(`ul`,{class:`admin-areas`,children:Z().map(({name:t,Icon:r,places:i})=>n(`li`,{class:i.some(Q)?`open`:``,children:[n(U,{to:i[0]?.to??{},"aria-current":i.length===1&&i.some(Q)?`page`:void 0,children:[n(r,{}),n(`span`,{class:`cut grow`,children:V(`area.${t}`)}),` `,t===`integrations`&&e>0&&n(`b`,{class:`failing small-text`,children:V(`health.count`,{count:e})})]}),i.length>1&&n(`ul`,{children:i.map(e=>n(ou,{place:e},e.id))})]},t))})}
function ou({place:e}){let{id:t,title:r,to:i,href:a}=e
,o=H().entries.value.some(({section:e})=>e===t)
;return n(`li`,{children:n(U,{to:a??i,"aria-current":Q(e)?`page`:void 0,children:[n(`span`,{class:`cut grow`,children:r}),` `,o&&n(`span`,{class:`unseen`,children:V(`state.changed`)}),o?n(_,{size:`small`}):n(`span`,{class:`soft small-text`,children:!D(t)&&P(t)||``})]})})}
var su=15e3
,$=3
;function cu(){let e=ei(()=>y(`GET /v1/admin/retention`,{}),su,M.value).data.value
,t=(e?.rules??[]).flatMap(({pending:e,...t})=>e?[{...t,...e}]:[])
;return t.length===0&&!e?.paused?null:n(`section`,{class:`admin-banner`,"aria-label":V(`retention.title`),children:[e?.paused&&n(`p`,{children:[V(`retention.paused`),` `,n(U,{to:{page:`privacy`},children:V(`page.privacy`)})]}),t.slice(0,$).map(({kind:e,service:t,keep:i,effective_at:a})=>n(`p`,{children:[V(`retention.${e}`,{service:B({section:`service`,name:t??``}),keep:lr({"x-kind":`duration`},i),time:r(a)}),` `,n(U,{to:t?{section:`service`,name:t,field:`keep`}:{section:`privacy`},children:V(`retention.review`)})]},`${e} ${t}`)),t.length>$&&n(U,{to:{page:`privacy`},children:V(`words.more`,{count:t.length-$})})]})}
var lu=new Map(io.map(({name:e,title:t,load:n})=>[e,q(n,t)]))
,uu=q(()=>g(()=>import(`./rules-Rules.js`),__vite__mapDeps([65,1,2,37,3,7,8,12,4,15,5,39,40,6,53,54,55,35,13,36,56]),import.meta.url))
;function du({who:e}){let t=it(()=>new l(e,{store:new oe(`sessionStorage`,`holdfast.admin.`),onFrame(){}}),[])
,r=it(()=>new li(e.agent),[])
;T(()=>(t.start(),()=>t.stop()),[]),T(()=>w.value?tr():void 0,[w.value]);
let i=w.value&&R.problem.value?.status!==403
;return n(si.Provider,{value:r,children:n(ee,{page:`admin`,socket:t,status:i&&n(ed,{}),children:i&&R.data.value&&A.data.value?n(td,{}):n(`main`,{class:`admin denied`,children:n(K,{title:V(`title`),children:i?n(W,{resource:R.data.value?A:R,children:()=>null}):n(G,{kind:`error`,children:V(`notAdmin`)})})})})})}
function ed(){return R.data.value?n(`span`,{class:`cut`,children:[V(`status.version`,{version:M.value}),j.value&&` · ${V(`status.readOnly`)}`]}):null}
function td(){let e=H()
;return T(()=>e.start(),[]),T(()=>void nr.load(),[M.value]),T(()=>void Y.load(),[M.value]),T(()=>cr(Y,es),[]),n(`main`,{class:`admin`,children:[n(iu,{}),n(`div`,{class:`admin-page`,children:[E.value>=3&&n(cu,{}),n(`div`,{class:`admin-work`,children:n(nd,{})}),n(rn,{})]}),n(tn,{})]})}
function nd(){let{page:t,version:r,section:i,name:a=``}=e.value
,o=H().generation.value
,s=lu.get(t??``)
;return s?n(s,{}):t===`integrations`?n(rs,{}):t===`versions`?r?n(an,{version:Number(r)},r):n(sn,{}):!i||!O(i)[`x-kind`]?n(rl,{}):!a&&i===`rule`?n(uu,{}):!a&&!D(i)?n(cl,{section:i},i):n(cc,{section:i,name:D(i)?``:a},`${i} ${a} ${o}`)}
var rd=document.getElementById(`page`)
;await a(navigator.languages,tt),rd&&de(n(function(){let e=at.value
;return e?n(du,{who:e},e.agent):n(i,{})},{}),rd);

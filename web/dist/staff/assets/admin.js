const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./import-ImportPage.js`,`./shared.js`,`./shared.css`,`./words.js`,`./Notice.js`,`./Sheet.js`,`./NewEntry.js`,`./Link.js`,`./name.js`,`./ImportPage.css`,`./audit-AuditPage.js`,`./Versions.js`,`./Loaded.js`,`./Fold.js`,`./Consequences.js`,`./Prose.js`,`./Copy.js`,`./Versions.css`,`./AuditPage.css`,`./privacy-PrivacyPage.js`,`./channels.js`,`./talk.js`,`./macros.js`,`./talk.css`,`./channels.css`,`./labels.js`,`./PrivacyPage.css`,`./accounts-Account.js`,`./LinkResult.js`,`./Account.css`,`./accounts-Invite.js`,`./Invite.js`,`./review-Review.js`,`./Review.css`,`./flow-FlowEditor.js`,`./Fields.js`,`./Fields.css`,`./catalog.js`,`./templates.js`,`./Tile.js`,`./Tile.css`,`./edit.js`,`./FlowEditor.css`,`./channel-ChannelSetup.js`,`./EntryForm.js`,`./providers.js`,`./Advice.js`,`./ChannelSetup.css`,`./sections-ActionTest.js`,`./ArgumentFields.js`,`./Values.js`,`./Values.css`,`./rules-RuleEditor.js`,`./rules.js`,`./i18n.js`,`./PlaceholderButtons.js`,`./rules.css`,`./service-ServicePage.js`,`./Preview.js`,`./Preview.css`,`./setup-Checklist.js`,`./progress.js`,`./Checklist.css`,`./flow-FlowTemplates.js`,`./channel-ChannelTiles.js`,`./rules-Rules.js`]))=>i.map(i=>d[i])
;import{C as e,Cn as t,En as n,Ir as r,J as i,Jr as a,Mt as o,Pr as s,Q as c,R as l,S as u,Sn as d,Tr as f,Tt as p,Ut as m,Vt as h,Wr as g,Wt as _,X as ee,Xr as v,Xt as te,Z as ne,Zn as y,_n as re,an as ie,ar as ae,br as oe,ci as se,cn as ce,di as b,ei as le,en as ue,fi as de,ft as x,jt as et,k as S,kr as tt,mn as nt,oi as rt,pt as C,ri as it,rr as at,si as ot,sn as st,tr as w,ui as T,ut as ct,vn as lt,vt as ut,yt as dt}from"./shared.js";import{a as en,c as tn,i as nn,l as rn,n as an,o as on,r as sn,s as cn,t as ln,u as un}from"./Versions.js";import{A as dn,C as er,D as E,E as D,F as tr,I as O,N as k,O as nr,P as A,R as rr,T as j,U as ir,X as ar,_ as M,a as N,b as P,c as or,ct as sr,d as F,f as cr,g as lr,i as I,j as L,k as ur,l as R,lt as z,q as dr,r as B,s as ei,st as ti,t as ni,u as ri,w as V,x as ii,z as ai}from"./words.js";import{a as H,i as oi,n as si,r as ci,t as U}from"./Link.js";import{t as W}from"./Loaded.js";import{t as G}from"./Notice.js";import{t as K}from"./Sheet.js";import{n as li,r as ui,t as di}from"./EntryForm.js";import{a as ea,i as ta,n as na,o as ra,r as ia,t as aa}from"./Prose.js";import{n as q,t as J}from"./Advice.js";import{n as oa}from"./Copy.js";import{c as sa,l as ca,m as la,n as ua}from"./Fields.js";import{n as da,t as eo}from"./catalog.js";import{n as to}from"./progress.js";import{t as no}from"./NewEntry.js";var ro=[{name:`import`,title:`page.import`,load:()=>g(()=>import(`./import-ImportPage.js`),__vite__mapDeps([0,1,2,3,4,5,6,7,8,9]),import.meta.url)},{name:`audit`,title:`page.audit`,load:()=>g(()=>import(`./audit-AuditPage.js`),__vite__mapDeps([10,1,2,3,7,4,5,11,12,13,14,15,16,17,18]),import.meta.url)},{name:`privacy`,title:`page.privacy`,load:()=>g(()=>import(`./privacy-PrivacyPage.js`),__vite__mapDeps([19,1,2,3,5,20,21,22,23,24,4,25,11,7,12,13,14,15,16,17,26]),import.meta.url)}]
,io=q(()=>g(()=>import(`./accounts-Account.js`),__vite__mapDeps([27,1,2,3,28,16,29]),import.meta.url))
,ao=q(()=>g(()=>import(`./accounts-Invite.js`),__vite__mapDeps([30,31,1,2,3,28,16]),import.meta.url))
;function oo({agent:e}){return n(b,{children:[n(io,{agent:e}),!j.value&&n(so,{agents:[e]}),n(co,{agent:e})]})}
function so({agents:e,onDone:t}){let r=v(!1)
,i=v(null)
,{busy:a,error:o,run:s}=x(N)
,c={count:e.length,name:e[0]??``}
,l=async()=>{let t={"If-Match":String(M.peek()),"Idempotency-Key":f()}
,n=await dn(ae(`POST /v1/admin/config/password-resets`,{header:t,body:{agents:e},timeoutMs:lr}))
;i.value=n.passwords,ur(n.version)
}
,u=()=>{i.value&&t?.(),r.value=!1,i.value=null
}
,[d,h]=i.value??[]
;return n(b,{children:[n(p,{small:!0,onClick:()=>r.value=!0,children:z(`agent.reset`,c)}),r.value&&n(dt,{title:z(`agent.reset`,c),action:i.value?void 0:z(`agent.resetNow`),disabled:a.value,error:o.value,onSubmit:()=>void s(l),onClose:u,children:[n(`p`,{role:`status`,children:z(i.value?`agent.resetDone`:`agent.resetExplain`,c)}),d&&!h&&n(oa,{text:d.password,label:z(`agent.temporary`)}),h&&n(p,{icon:m,onClick:()=>function(e){let t=e.map(({name:e,password:t})=>`${e.replace(/^[+@-]/,`'$&`)},${t}\r
`)
,n=URL.createObjectURL(new Blob([`name,password\r
`,...t],{type:`text/csv`}))
;Object.assign(document.createElement(`a`),{href:n,download:`passwords.csv`}).click(),setTimeout(()=>URL.revokeObjectURL(n),6e4)
}(i.value??[]),children:z(`agent.download`)})]})]})}
function co({agent:e}){let t=v(`closed`)
,{busy:r,error:i,run:a}=x(N)
,o=async()=>{await ae(`POST /v1/admin/agents/{agent}/sign-out`,{path:{agent:e}}),t.value=`done`
}
;return n(b,{children:[n(p,{small:!0,onClick:()=>t.value=`asking`,children:z(`agent.signOut`)}),t.value!==`closed`&&n(dt,{title:z(`agent.signOut`),action:t.value===`asking`?z(`agent.signOutNow`):void 0,disabled:r.value,error:i.value,onSubmit:()=>void a(o),onClose:()=>t.value=`closed`,children:n(`p`,{role:`status`,children:z(t.value===`asking`?`agent.signOutExplain`:`agent.signOutDone`,{name:e})})})]})}
var lo=q(()=>g(()=>import(`./review-Review.js`),__vite__mapDeps([32,1,2,33]),import.meta.url))
,uo=15e3
,es=20
,Y=new ct(async()=>(await y(`GET /v1/admin/integrations`,{})).integrations)
,ts=le(()=>Y.data.value?.filter(({status:e})=>e===`failing`).length??0)
;function ns(){return n(K,{title:z(`page.integrations`),children:n(W,{resource:Y,children:e=>e.length===0?n(`p`,{children:z(`health.none`)}):e.map(e=>{let{kind:t,name:r}=e
;return n(`div`,{class:`admin-status admin-rows`,children:[n(`h2`,{children:n(U,{to:D(t)?{section:t}:{section:t,name:r},children:I({section:t,name:r===t?``:r})})}),n(is,{integration:e})]},`${t} ${r}`)})})})}
function rs({section:e,name:t}){let r=(Y.data.value??[]).filter(n=>n.kind===e&&(!t||n.name===t))
;return r.length===0?null:n(`section`,{class:`admin-status admin-rows`,"aria-label":z(`health.title`),children:[r.map(t=>n(is,{integration:t,isNamed:e===`push`},t.name)),e===`channel`&&n(ss,{name:t}),e===`channel`&&n(lo,{name:t}),(e===`channel`||e===`webhook`)&&n(ls,{name:t})]})}
function is({integration:{kind:e,name:t,status:r,nodes:i},isNamed:a}){let o=v(null)
,{busy:s,error:c,run:l}=x(N)
,u=async()=>{o.value=null,o.value=await y(`POST /v1/admin/integrations/{kind}/{name}/test`,{path:{kind:e,name:t},timeoutMs:lr}),Y.load()
}
;return n(b,{children:[n(`div`,{class:`row`,children:[n(`b`,{class:r===`failing`?`failing`:``,children:[a&&`${t}: `,z(`health.${r}`)]}),n(p,{small:!0,"aria-disabled":s.value,"aria-label":z(`health.testLabel`,{name:t}),onClick:()=>void l(u),children:z(`health.test`)})]}),i.map(t=>n(as,{section:e,...t},t.node)),n(`div`,{role:`status`,children:s.value?z(`health.testing`):o.value&&n(os,{section:e,...o.value})}),n(ut,{text:c.value})]})}
function as({node:e,last_success_at:t,last_error:r,circuit_open:i,section:a}){let o=[e,i&&z(`health.open`),t&&z(`health.success`,{time:s(t)}),r&&z(`health.error`,{time:s(r.at)})]
;return n(`p`,{class:`soft`,children:[o.filter(Boolean).join(` · `),` `,r&&n(b,{children:[`(`,n(J,{section:a,text:r.detail}),`)`]})]})}
function os({stage:e,duration_ms:t,detail:r,findings:i,section:a}){return n(G,{kind:e?`warning`:`info`,children:[e?z(`health.stage.${e}`):z(`health.passed`,{time:t}),` `,n(J,{section:a,text:r}),n(`ul`,{class:`admin-words`,children:i.map(({text:e,fix:t})=>n(`li`,{children:[n(J,{text:e}),` `,t&&n(J,{text:t})]},e))})]})}
function ss({name:e}){let t=sr(()=>y(`GET /v1/channels`,{}),uo,M.value).data.value?.channels.find(t=>t.name===e)
;return t?n(cs,{...t}):null}
function cs({status:e,last_received_at:t,last_bad_signature_at:r,last_error:i}){return n(b,{children:[e!==`ok`&&n(G,{kind:`warning`,children:[z(`channel.${e}`),`. `,i&&n(J,{text:i.detail}),` `,i?.fix&&n(J,{text:i.fix})]}),t&&n(`p`,{class:`soft`,children:z(`channel.received`,{time:s(t)})}),r&&n(`p`,{class:`soft`,children:z(`channel.badSignature`,{time:s(r)})})]})}
function ls({name:e}){let t=v(!1)
;return n(b,{children:[n(p,{small:!0,"aria-expanded":t.value,onClick:()=>t.value=!t.value,children:z(`failed.title`)}),t.value&&n(us,{name:e})]})}
function us({name:e}){let t=C(()=>y(`GET /v1/records`,{query:{undelivered:e,limit:es}}),e)
;return t.problem.value?.status===403?n(`p`,{children:z(`failed.forbidden`)}):n(W,{resource:t,children:({records:e,cursor:t})=>n(b,{children:[e.length===0&&n(`p`,{children:z(`failed.none`)}),n(`ul`,{class:`admin-words`,children:e.map(({session:e,service:t,started:r})=>n(`li`,{children:n(`a`,{href:ne({view:`all`,open:e}),children:`${s(r)} · ${t}`})},e))}),t&&e.length>0&&n(`p`,{class:`soft`,children:z(`failed.newest`,{count:e.length})})]})})}
var X=30
;function ds({section:e,name:r}){let i=H()
,a=se()
,o=v(``)
,s=P(`agent`)>X
,c=C(()=>da(`agent`,{q:o.peek()||(P(`agent`)>X?r:``),limit:X}),r,`${M} ${o}`)
,l=({values:t},n=`${e}s`)=>dr(t[n]).map(String)
,u=e=>l(e,`roles`).some(e=>/^(agent|bot)$/i.test(e))
,d=eo(c.data.value??[],i.entries.value)(`agent`)
,f=e===`queue`?d.filter(u):d
,p=e=>l(e).includes(r)
,m=t=>i.put(t,{...t.values,[`${e}s`]:la(l(t),r)})
,h=c.data.value&&!s&&P(`sign_in`)===0&&!f.some(p)
,g=z(`members.${e}`)
;return n(`div`,{class:`admin-fields`,children:n(`div`,{class:`admin-field`,role:`group`,"aria-labelledby":a,"aria-describedby":`${a}-notes`,children:[n(`span`,{class:`name`,id:a,children:g}),n(`div`,{children:[n(`div`,{class:`control admin-rows`,children:[s&&n(sa,{label:z(`members.search`),onSearch:e=>o.value=e}),n(W,{resource:c,children:()=>n(`div`,{class:`admin-checks`,children:f.map(e=>n(ca,{checked:p(e),onToggle:()=>m(e),children:[e.title,f.some(t=>t!==e&&t.title===e.title)&&` (${e.name})`]},e.name))})})]}),n(`div`,{class:`admin-notes`,id:`${a}-notes`,children:[h&&n(`p`,{class:`warning`,children:[n(t,{size:`small`}),` `,z(`members.none`)]}),n(`p`,{children:[n(na,{text:z(`members.${e}.about`),lang:document.documentElement.lang}),` `,s&&z(`members.more`,{count:X})]})]})]})]})})}
var ec=5
;function tc(){let e=cn()
,t=C(()=>nr(`service`,{limit:ec,cursor:e.cursors.peek().at(-1)}),``,`${M} ${e.cursor}`)
;return n(b,{children:[n(W,{resource:t,children:({version:e,entries:t})=>t.map(({name:t,values:r})=>{let i={section:`service`,name:t,version:e,base:r}
;return n(`div`,{class:`admin-status admin-rows`,role:`group`,"aria-label":I(i),children:[n(`h2`,{dir:`auto`,children:I(i)}),n(di,{stored:i,only:[`keep`]})]},t)})}),n(on,{pages:e,next:t.data.value?.cursor}),n(`h2`,{children:z(`retention.other`)})]})}
var nc=q(()=>g(()=>import(`./flow-FlowEditor.js`),__vite__mapDeps([34,1,2,35,3,15,7,13,36,37,4,38,39,40,41,8,42]),import.meta.url))
,rc=q(()=>g(()=>import(`./channel-ChannelSetup.js`),__vite__mapDeps([43,1,2,7,3,4,44,35,15,13,36,45,16,46,5,37,12,47]),import.meta.url))
,ic=q(()=>g(()=>import(`./sections-ActionTest.js`),__vite__mapDeps([48,1,2,49,50,51,3,13,4]),import.meta.url))
,ac=q(()=>g(()=>import(`./rules-RuleEditor.js`),__vite__mapDeps([52,1,2,35,3,15,7,13,36,44,37,53,54,55,4,8,6,56]),import.meta.url))
,oc=q(()=>g(()=>import(`./service-ServicePage.js`),__vite__mapDeps([57,1,2,35,3,15,7,13,36,44,12,4,6,8,37,41,38,58,16,59]),import.meta.url))
;function sc({section:e,name:t}){let r=H()
,i={section:e,name:t}
,a=ui(i)
,o=a.data.value
,s=r.find(i)
,c=s?s.values:o?.base
,l=()=>{o&&r.put(o,void 0),t&&!o?.base&&si({section:e})
}
,u=[`unit`,`privacy`].includes(e)&&V.value
,d=e===`accounts`&&o?.base?.encryption_key!==void 0
,f=c&&!u&&!d&&n(b,{children:[e===`agent`&&o?.base&&n(oo,{agent:t}),n(p,{small:!0,bare:!0,onClick:l,children:z(t?`entry.delete`:`entry.remove`)})]})
;return n(K,{title:t?B(s??o??i):F(e),parent:t&&n(U,{to:{section:e},children:F(e)}),actions:f,children:[!t&&n(aa,{section:e,path:[],schema:A(e)}),e===`privacy`&&n(tc,{}),n(W,{resource:a,children:e=>n(cc,{stored:e})})]})}
function cc({stored:e}){let t=H()
,{section:r,name:i}=e
,a=t.find(e)
,{base:o}=a??e
,s=a?a.values:o
,c=li(t,e)
;if(!s)return n(uc,{stored:e});if(r===`flow`)return n(nc,{stored:e,values:s,...c});let l=n(b,{children:[e.base&&n(rs,{section:r,name:i}),e.base&&r===`action`&&n(ic,{name:i,base:e.base}),c.errors.filter(({key:e})=>!e).map(({message:e})=>n(G,{kind:`error`,children:n(na,{text:e,section:r,name:i})},e))]})
;if(r===`channel`)return n(rc,{stored:e,values:s,status:l});let u=r===`service`?oc:r===`rule`?ac:lc
;return n(b,{children:[l,(r===`queue`||r===`unit`&&!V.value)&&n(ds,{section:r,name:i}),n(u,{stored:e,values:s})]})}
var lc=({stored:e})=>n(di,{stored:e})
;function uc({stored:e}){let t=H()
,r=t.find(e)!==void 0
;return e.name&&!r?n(`p`,{children:z(`entry.missing`,{name:e.name})}):n(`div`,{class:`admin-rows`,children:[n(`p`,{children:z(r?`entry.deleted`:`entry.notSetUp`)}),n(p,{onClick:()=>r?t.revert(e,[]):t.put(e,{}),children:z(r?`entry.keep`:`entry.setUp`)})]})}
var dc=[{name:`home`,Icon:h,ids:[`page:`]},{name:`chat`,Icon:o,ids:[`service`,`hours`,`push`,`service_defaults`]},{name:`channels`,Icon:st,ids:[`channel`,`mail`,`messaging`]},{name:`team`,Icon:ie,ids:[`agent`,`page:import`,`accounts`,`sign_in`]},{name:`routing`,Icon:lt,ids:[`queue`,`skill`,`workbin`,`routing`]},{name:`automation`,Icon:et,ids:[`rule`,`flow`,`bot`,`action`,`model`]},{name:`content`,Icon:re,ids:[`tag`,`link:articles`,`knowledge`,`link:responses`]},{name:`integrations`,Icon:te,ids:[`page:integrations`,`webhook`,`mcp`,`key`,`crm_link`,`gms`]},{name:`privacy`,Icon:d,ids:[`privacy`,`page:privacy`,`mask`,`page:audit`]},{name:`settings`,Icon:nt,ids:[`page:versions`,`unit`,`contacts`,`reports`,`storage`]}]
;function el(){let e=(e,t)=>({id:`page:${e}`,title:z(t),to:e?{page:e}:{}})
;return[...(k.data.value?.[`x-order`]??[]).map(e=>({id:e,title:F(e),to:{section:e}})),...ro.map(({name:t,title:n})=>e(t,n)),e(``,`page.home`),e(`versions`,`page.versions`),e(`integrations`,`page.integrations`),{id:`link:articles`,title:z(`nav.articles`),to:{},href:`${c(`responses`)}?tab=articles`},{id:`link:responses`,title:z(`nav.responses`),to:{},href:c(`responses`)}]}
function Z(){let e=el()
,t=dc.flatMap(({ids:e})=>e)
;return dc.map(({name:n,Icon:r,ids:i})=>{let a=n===`settings`?e.filter(({id:e})=>!t.includes(e)):[]
;return{name:n,Icon:r,places:[...i.flatMap(t=>e.filter(e=>e.id===t)),...a]}})}
function Q({id:t}){let{page:n=``,section:r}=e.value
;return t===(n||!r?`page:${n}`:r)}
var tl=q(()=>g(()=>import(`./setup-Checklist.js`),__vite__mapDeps([60,1,2,3,7,12,4,14,15,35,13,36,6,8,61,31,28,16,58,59,62]),import.meta.url))
;function nl(){let e=M.value
,t=C(async()=>e>1?en(e):null,String(e)).data.value
,r=!j.value&&P(`service`)>0
,i=r?to.value!==null:!j.value
,a=n(p,{small:!0,bare:!0,onClick:()=>to.value=i?null:`team`,children:z(i?`home.hide`:`home.show`)})
;return n(K,{title:z(i?`home.steps`:`page.home`),actions:r&&a,children:[E.value<4&&n(G,{kind:`warning`,children:[z(E.value<3?`level.low`:`level.previous`),` `,n(U,{to:{section:`storage`},children:F(`storage`)})]}),t&&n(ln,{detail:t}),n(i?tl:rl,{}),t&&!i&&n(b,{children:[n(`h2`,{children:z(`home.latest`)}),n(`p`,{children:[n(U,{to:{page:`versions`,version:String(e)},children:z(`versions.number`,{version:e})}),` `,n(`span`,{class:`soft`,children:[nn(t.author),t.note].filter(Boolean).join(` · `)})]}),n(un,{changes:t.changes,count:t.change_count})]})]})}
function rl(){return n(`ul`,{class:`admin-tasks`,children:Z().map(({name:e,Icon:t,places:[r]})=>e!==`home`&&r&&n(`li`,{children:n(U,{to:r.to,children:[n(t,{size:`large`}),n(`b`,{children:z(`area.${e}`)}),n(`span`,{class:`soft`,children:z(`area.${e}.about`)})]})},e))})}
var il={flow:q(()=>g(()=>import(`./flow-FlowTemplates.js`),__vite__mapDeps([63,1,2,37,3,7,39,40,6,8,38]),import.meta.url)),channel:q(()=>g(()=>import(`./channel-ChannelTiles.js`),__vite__mapDeps([64,1,2,20,21,22,23,24,37,3,7,39,40,6,8,45]),import.meta.url))}
,al=10
,ol=({base:e,values:t})=>z(t?e?`state.changed`:`state.new`:`state.deleted`)
;function sl({section:t}){let r=H()
,i=v(``)
,a=v(!1)
,o=v([])
,s=cn()
,c=C(()=>nr(t,{q:i.peek(),cursor:s.cursors.peek().at(-1)}),t,JSON.stringify([M.value,i.value,s.cursor]))
,l=r.entries.value.filter(e=>e.section===t&&!e.base)
,{field:d}=e.value
,f=c.data.value?.total===1&&l.length===0&&!i.value&&c.data.value.entries[0]?.name
;T(()=>{d&&f&&u({name:f})
},[d,f]);
let m=t===`agent`&&!j.value
,h=e=>{s.cursors.value=[],i.value=e
}
,g=il[t]
,_=!g||i.value!==``||P(t)>al
,ee=!g&&n(p,{small:!0,icon:ce,onClick:()=>a.value=!0,children:z(`list.new`)})
;return n(K,{title:F(t),actions:n(b,{children:[ee,t===`agent`&&n(ao,{primary:!0})]}),children:[n(aa,{section:t,path:[],schema:A(t)}),d&&n(G,{children:z(`list.choose`,{label:R(t,d.split(`.`))})}),_&&n(`div`,{class:`row wrap admin-search`,children:[n(sa,{label:z(`list.search`),onSearch:h}),n(`span`,{class:`soft grow`,role:`status`,children:c.data.value&&z(`list.count`,{count:c.data.value.total})}),o.value.length>0&&n(so,{agents:o.value,onDone:()=>o.value=[]})]}),n(W,{resource:c,children:({entries:e})=>{let r=[...l.filter(({name:t})=>!e.some(e=>e.name===t)),...e]
;return r.length===0?_&&n(`p`,{children:z(i.value?`list.noMatch`:`list.empty`)}):n(cl,{section:t,rows:r,selected:m?o:void 0})}}),n(on,{pages:s,next:c.data.value?.cursor}),g&&n(g,{}),a.value&&n(no,{section:t,onClose:()=>a.value=!1})]})}
function cl({section:t,rows:r,selected:i}){let a=H()
,o=ii(t)
,s=ua(o,ir(o,void 0)).filter(({name:e})=>!or(t,[e]))
,{field:c}=e.value
,l=r.map(({name:e})=>e)
,u=new Set(i?.value)
,d=l.every(e=>u.has(e))
;return n(`table`,{class:`admin-table admin-entries`,children:[n(`thead`,{children:n(`tr`,{children:[i&&n(`td`,{children:n(`input`,{type:`checkbox`,"aria-label":z(`list.selectAll`),checked:d,onChange:()=>{let e=[...u].filter(e=>!l.includes(e))
;i&&(i.value=d?e:[...e,...l])
}})}),n(`th`,{children:z(`list.name`)}),s.map(({name:e})=>n(`th`,{children:R(t,[e])},e))]})}),n(`tbody`,{children:r.map(({name:e,values:r})=>{let o=a.find({section:t,name:e})
;return n(`tr`,{children:[i&&n(`td`,{children:n(`input`,{type:`checkbox`,"aria-label":z(`list.select`,{name:e}),checked:u.has(e),onChange:()=>i.value=la(i.value,e)})}),n(`th`,{scope:`row`,children:[n(U,{to:{section:t,name:e,...c&&{field:c}},children:B(o??{section:t,name:e,values:r})}),` `,o&&n(`span`,{class:`chip`,children:ol(o)}),t===`agent`&&n(`p`,{class:`soft small-text`,children:[...new Set([e,r?.email??e])].join(` · `)})]}),s.map(({name:e,schema:t})=>{let i=ar(o?.values??r,e)??ai(t)
;return n(`td`,{children:i===void 0?``:cr(t,i)},e)})]},e)})})]})}
var ll={unit:`business units divisions departments subsidiary tenants Geschäftsbereich Einheiten Abteilung Mandant`,queue:`departments groups Abteilung Gruppe`,workbin:`workbins snoozed parked`,rule:`triggers automations assign distribute round robin escalate filter Auslöser verteilen`,flow:`menu buttons workflow chatbot Menü`,action:`tools functions refund order approval Werkzeuge Erstattung Bestellung Freigabe`,agent:`users staff colleagues invite Benutzer Mitarbeiter einladen`,hours:`business working office schedule Geschäftszeiten`,service:`website snippet embed install code Webseite einbinden`,channel:`WhatsApp Telegram SMS Twilio Facebook Messenger Instagram WeChat Apple mailbox Postfach`,"page:privacy":`erase forget remove delete customer GDPR Kunden löschen vergessen`,"service.appearance.accent":`colour theme`,"service.ask_rating":`CSAT feedback`,"service.leave_message":`offline away`,"accounts.notify":`notifications digest alerts`,"accounts.second_factor":`2FA MFA two-factor`,sign_in:`SSO single sign-on`}
,ul=12
;function dl(){let e=k.data.value??{}
,t=Z().flatMap(({name:e,places:t})=>t.map(t=>({...t,context:z(`area.${e}`),words:[t.id,ta(t.id,[]),A(t.id).description]})))
,n=ea(e).filter(({section:e,path:t})=>!or(e,t)).map(t=>{let{section:n,path:r}=t
,i=ra(e,t)
,a=[n,...r].join(`.`)
;return{id:a,title:R(n,r),to:ia(t),context:[F(n),ri(n,r.slice(0,-1))].filter(Boolean).join(` › `),words:[a,ta(n,r),i.description,ei(i[`x-group`]??``),...rr(i).map(ni)]}})
;return[...t,...n]}
function eu(e){let t=S(e).trim()
,n=(...e)=>{let n=S(e.join(` `))
;return t.split(/\s+/).every(e=>n.includes(e))}
,r=({id:e,title:r,context:i})=>[S(r)===t,n(r),n(r,i,ll[e]),!0].indexOf(!0)
;return dl().filter(({id:e,title:t,context:r,words:i})=>n(t,r,ll[e],...i)).sort((e,t)=>r(e)-r(t))}
function tu({query:e}){let t=eu(e)
;return n(b,{children:[n(`p`,{class:`soft small-text`,role:`status`,children:t.length>0?z(`reference.found`,{shown:Math.min(ul,t.length),count:t.length}):z(`search.none`)}),n(`ul`,{class:`admin-results`,children:t.slice(0,ul).map(({id:e,title:t,context:r,to:i,href:a})=>n(`li`,{children:n(U,{to:a??i,children:[n(`span`,{children:t}),` `,n(`span`,{class:`soft small-text`,children:r})]})},e))})]})}
var nu=100
;function ru(){let t=v(!1)
,r=v(``)
,i=rt(null)
;return ot(()=>{t.value=!1,r.value=``
},[e.value]),n(`nav`,{ref:i,class:`admin-nav ${t.value?`expanded`:``}`,"aria-label":z(`title`),onKeyDown:e=>{let t=[...i.current?.querySelectorAll(`[type=search], .admin-results a`)??[]]
,n=t.indexOf(e.target)
;if(!(n<0||e.isComposing)){if(e.key===`ArrowDown`)t[n+1]?.focus();
else if(e.key===`ArrowUp`)t[n-1]?.focus();
else if(e.key===`Enter`&&n===0)t[1]?.click();
else if(e.key===`Escape`)r.value=``,t[0]?.focus();
else return;e.preventDefault()
}},children:[n(`div`,{class:`row`,children:[n(p,{bare:!0,class:`admin-menu`,icon:ue,"aria-expanded":t.value,onClick:()=>t.value=!t.value,children:z(`nav.menu`)}),n(`input`,{type:`search`,class:`field`,maxLength:nu,"aria-label":z(`search.label`),placeholder:z(`search.label`),value:r.value,onInput:({currentTarget:e})=>r.value=e.value})]}),r.value.trim()?n(tu,{query:r.value}):n(iu,{}),n(ca,{checked:O.value,onToggle:()=>O.value=!O.value,children:z(`nav.technical`)})]})}
function iu(){let e=ts.value
;return n(`ul`,{class:`admin-areas`,children:Z().map(({name:t,Icon:r,places:i})=>n(`li`,{class:i.some(Q)?`open`:``,children:[n(U,{to:i[0]?.to??{},"aria-current":i.length===1&&i.some(Q)?`page`:void 0,children:[n(r,{}),n(`span`,{class:`cut grow`,children:z(`area.${t}`)}),` `,t===`integrations`&&e>0&&n(`b`,{class:`failing small-text`,children:z(`health.count`,{count:e})})]}),i.length>1&&n(`ul`,{children:i.map(e=>n(au,{place:e},e.id))})]},t))})}
function au({place:e}){let{id:t,title:r,to:i,href:a}=e
,o=H().entries.value.some(({section:e})=>e===t)
;return n(`li`,{children:n(U,{to:a??i,"aria-current":Q(e)?`page`:void 0,children:[n(`span`,{class:`cut grow`,children:r}),` `,o&&n(`span`,{class:`unseen`,children:z(`state.changed`)}),o?n(_,{size:`small`}):n(`span`,{class:`soft small-text`,children:!D(t)&&P(t)||``})]})})}
var ou=15e3
,$=3
;function su(){let e=sr(()=>y(`GET /v1/admin/retention`,{}),ou,M.value).data.value
,t=(e?.rules??[]).flatMap(({pending:e,...t})=>e?[{...t,...e}]:[])
;return t.length===0&&!e?.paused?null:n(`section`,{class:`admin-banner`,"aria-label":z(`retention.title`),children:[e?.paused&&n(`p`,{children:[z(`retention.paused`),` `,n(U,{to:{page:`privacy`},children:z(`page.privacy`)})]}),t.slice(0,$).map(({kind:e,service:t,keep:i,effective_at:a})=>n(`p`,{children:[z(`retention.${e}`,{service:B({section:`service`,name:t??``}),keep:cr({"x-kind":`duration`},i),time:r(a)}),` `,n(U,{to:t?{section:`service`,name:t,field:`keep`}:{section:`privacy`},children:z(`retention.review`)})]},`${e} ${t}`)),t.length>$&&n(U,{to:{page:`privacy`},children:z(`words.more`,{count:t.length-$})})]})}
var cu=new Map(ro.map(({name:e,title:t,load:n})=>[e,q(n,t)]))
,lu=q(()=>g(()=>import(`./rules-Rules.js`),__vite__mapDeps([65,1,2,37,3,7,8,12,4,15,5,39,40,6,53,54,55,35,13,36,56]),import.meta.url))
;function uu({who:e}){let t=it(()=>new l(e,{store:new oe(`sessionStorage`,`holdfast.admin.`),onFrame(){}}),[])
,r=it(()=>new ci(e.agent),[])
;T(()=>(t.start(),()=>t.stop()),[]),T(()=>w.value?er():void 0,[w.value]);
let i=w.value&&L.problem.value?.status!==403
;return n(oi.Provider,{value:r,children:n(ee,{page:`admin`,socket:t,status:i&&n(du,{}),children:i&&L.data.value&&k.data.value?n(ed,{}):n(`main`,{class:`admin denied`,children:n(K,{title:z(`title`),children:i?n(W,{resource:L.data.value?k:L,children:()=>null}):n(G,{kind:`error`,children:z(`notAdmin`)})})})})})}
function du(){return L.data.value?n(`span`,{class:`cut`,children:[z(`status.version`,{version:M.value}),j.value&&` · ${z(`status.readOnly`)}`]}):null}
function ed(){let e=H()
;return T(()=>e.start(),[]),T(()=>void tr.load(),[M.value]),T(()=>void Y.load(),[M.value]),T(()=>ti(Y,uo),[]),n(`main`,{class:`admin`,children:[n(ru,{}),n(`div`,{class:`admin-page`,children:[E.value>=3&&n(su,{}),n(`div`,{class:`admin-work`,children:n(td,{})}),n(rn,{})]}),n(tn,{})]})}
function td(){let{page:t,version:r,section:i,name:a=``}=e.value
,o=H().generation.value
,s=cu.get(t??``)
;return s?n(s,{}):t===`integrations`?n(ns,{}):t===`versions`?r?n(an,{version:Number(r)},r):n(sn,{}):!i||!A(i)[`x-kind`]?n(nl,{}):!a&&i===`rule`?n(lu,{}):!a&&!D(i)?n(sl,{section:i},i):n(sc,{section:i,name:D(i)?``:a},`${i} ${a} ${o}`)}
var nd=document.getElementById(`page`)
;await a(navigator.languages,tt),nd&&de(n(function(){let e=at.value
;return e?n(uu,{who:e},e.agent):n(i,{})},{}),nd);

const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./import-ImportPage.js`,`./shared.js`,`./shared.css`,`./words.js`,`./Notice.js`,`./Sheet.js`,`./NewEntry.js`,`./Link.js`,`./name.js`,`./ImportPage.css`,`./audit-AuditPage.js`,`./Versions.js`,`./Loaded.js`,`./Fold.js`,`./Consequences.js`,`./Prose.js`,`./Copy.js`,`./Versions.css`,`./AuditPage.css`,`./privacy-PrivacyPage.js`,`./channels.js`,`./talk.js`,`./macros.js`,`./talk.css`,`./channels.css`,`./labels.js`,`./PrivacyPage.css`,`./accounts-Account.js`,`./LinkResult.js`,`./Account.css`,`./accounts-Invite.js`,`./Invite.js`,`./review-Review.js`,`./Review.css`,`./flow-FlowEditor.js`,`./Fields.js`,`./Fields.css`,`./catalog.js`,`./templates.js`,`./Tile.js`,`./Tile.css`,`./edit.js`,`./FlowEditor.css`,`./channel-ChannelSetup.js`,`./EntryForm.js`,`./providers.js`,`./Advice.js`,`./ChannelSetup.css`,`./sections-ActionTest.js`,`./ArgumentFields.js`,`./Values.js`,`./Values.css`,`./rules-RuleEditor.js`,`./rules.js`,`./i18n.js`,`./PlaceholderButtons.js`,`./rules.css`,`./service-ServicePage.js`,`./Preview.js`,`./Preview.css`,`./setup-Checklist.js`,`./progress.js`,`./Checklist.css`,`./flow-FlowTemplates.js`,`./channel-ChannelTiles.js`,`./rules-Rules.js`]))=>i.map(i=>d[i])
;import{C as e,Cn as t,En as n,Er as r,Gr as i,J as a,Jn as o,Mt as s,Nr as c,Q as l,Qn as u,R as d,S as f,Sn as p,Sr as m,Tt as h,Ut as g,Vr as _,Vt as ee,Wt as te,X as ne,Xt as re,Z as ie,Zr as ae,_n as oe,_r as se,ai as ce,an as le,ci as v,cn as ue,ei as de,en as et,er as tt,ft as y,ii as nt,jr as b,jt as rt,k as x,li as it,mn as at,nr as ot,pt as S,qr as C,ri as st,si as w,sn as ct,ut as lt,vn as ut,vt as dt,yt as T}from"./shared.js";import{a as en,c as tn,i as nn,l as rn,n as an,o as on,r as sn,s as cn,t as ln,u as un}from"./Versions.js";import{A as dn,B as er,D as E,E as D,F as O,I as tr,J as nr,L as k,M as A,P as j,S as rr,T as ir,W as ar,Z as or,_ as M,a as N,b as P,c as F,ct as sr,d as I,f as cr,g as lr,i as L,j as ur,k as dr,l as R,lt as ei,r as z,s as ti,t as ni,u as ri,ut as B,w as ii,x as ai,z as oi}from"./words.js";import{a as V,i as si,n as ci,r as li,t as H}from"./Link.js";import{t as U}from"./Loaded.js";import{t as W}from"./Notice.js";import{t as G}from"./Sheet.js";import{n as ui,r as di,t as ea}from"./EntryForm.js";import{a as ta,i as na,n as ra,o as ia,r as aa,t as oa}from"./Prose.js";import{n as K,t as q}from"./Advice.js";import{n as sa}from"./Copy.js";import{c as ca,l as la,m as ua,n as da}from"./Fields.js";import{n as eo,t as to}from"./catalog.js";import{n as no}from"./progress.js";import{t as ro}from"./NewEntry.js";var io=[{name:`import`,title:`page.import`,load:()=>_(()=>import(`./import-ImportPage.js`),__vite__mapDeps([0,1,2,3,4,5,6,7,8,9]),import.meta.url)},{name:`audit`,title:`page.audit`,load:()=>_(()=>import(`./audit-AuditPage.js`),__vite__mapDeps([10,1,2,3,7,4,5,11,12,13,14,15,16,17,18]),import.meta.url)},{name:`privacy`,title:`page.privacy`,load:()=>_(()=>import(`./privacy-PrivacyPage.js`),__vite__mapDeps([19,1,2,3,5,20,21,22,23,24,4,25,11,7,12,13,14,15,16,17,26]),import.meta.url)}]
,ao=K(()=>_(()=>import(`./accounts-Account.js`),__vite__mapDeps([27,1,2,3,28,16,29]),import.meta.url))
,oo=K(()=>_(()=>import(`./accounts-Invite.js`),__vite__mapDeps([30,31,1,2,3,28,16]),import.meta.url))
;function so({agent:e}){return n(v,{children:[n(ao,{agent:e}),!D.value&&n(co,{agents:[e]}),n(lo,{agent:e})]})}
function co({agents:e,onDone:t}){let r=C(!1)
,i=C(null)
,{busy:a,error:o,run:s}=y(N)
,c={count:e.length,name:e[0]??``}
,l=async()=>{let t={"If-Match":String(M.peek()),"Idempotency-Key":m()}
,n=await ur(ot(`POST /v1/admin/config/password-resets`,{header:t,body:{agents:e},timeoutMs:lr}))
;i.value=n.passwords,dn(n.version)
}
,u=()=>{i.value&&t?.(),r.value=!1,i.value=null
}
,[d,f]=i.value??[]
;return n(v,{children:[n(h,{small:!0,onClick:()=>r.value=!0,children:B(`agent.reset`,c)}),r.value&&n(T,{title:B(`agent.reset`,c),action:i.value?void 0:B(`agent.resetNow`),disabled:a.value,error:o.value,onSubmit:()=>void s(l),onClose:u,children:[n(`p`,{role:`status`,children:B(i.value?`agent.resetDone`:`agent.resetExplain`,c)}),d&&!f&&n(sa,{text:d.password,label:B(`agent.temporary`)}),f&&n(h,{icon:g,onClick:()=>function(e){let t=e.map(({name:e,password:t})=>`${e.replace(/^[+@-]/,`'$&`)},${t}\r
`)
,n=URL.createObjectURL(new Blob([`name,password\r
`,...t],{type:`text/csv`}))
;Object.assign(document.createElement(`a`),{href:n,download:`passwords.csv`}).click(),setTimeout(()=>URL.revokeObjectURL(n),6e4)
}(i.value??[]),children:B(`agent.download`)})]})]})}
function lo({agent:e}){let t=C(`closed`)
,{busy:r,error:i,run:a}=y(N)
,o=async()=>{await ot(`POST /v1/admin/agents/{agent}/sign-out`,{path:{agent:e}}),t.value=`done`
}
;return n(v,{children:[n(h,{small:!0,onClick:()=>t.value=`asking`,children:B(`agent.signOut`)}),t.value!==`closed`&&n(T,{title:B(`agent.signOut`),action:t.value===`asking`?B(`agent.signOutNow`):void 0,disabled:r.value,error:i.value,onSubmit:()=>void a(o),onClose:()=>t.value=`closed`,children:n(`p`,{role:`status`,children:B(t.value===`asking`?`agent.signOutExplain`:`agent.signOutDone`,{name:e})})})]})}
var uo=K(()=>_(()=>import(`./review-Review.js`),__vite__mapDeps([32,1,2,33]),import.meta.url))
,J=15e3
,es=20
,Y=new lt(async()=>(await o(`GET /v1/admin/integrations`,{})).integrations)
,ts=ae(()=>Y.data.value?.filter(({status:e})=>e===`failing`).length??0)
;function ns(){return n(G,{title:B(`page.integrations`),children:n(U,{resource:Y,children:e=>e.length===0?n(`p`,{children:B(`health.none`)}):e.map(e=>{let{kind:t,name:r}=e
;return n(`div`,{class:`admin-status admin-rows`,children:[n(`h2`,{children:n(H,{to:E(t)?{section:t}:{section:t,name:r},children:L({section:t,name:r===t?``:r})})}),n(is,{integration:e})]},`${t} ${r}`)})})})}
function rs({section:e,name:t}){let r=(Y.data.value??[]).filter(n=>n.kind===e&&(!t||n.name===t))
;return r.length===0?null:n(`section`,{class:`admin-status admin-rows`,"aria-label":B(`health.title`),children:[r.map(t=>n(is,{integration:t,isNamed:e===`push`},t.name)),e===`channel`&&n(ss,{name:t}),e===`channel`&&n(uo,{name:t}),(e===`channel`||e===`webhook`)&&n(ls,{name:t})]})}
function is({integration:{kind:e,name:t,status:r,nodes:i},isNamed:a}){let s=C(null)
,{busy:c,error:l,run:u}=y(N)
,d=async()=>{s.value=null,s.value=await o(`POST /v1/admin/integrations/{kind}/{name}/test`,{path:{kind:e,name:t},timeoutMs:lr}),Y.load()
}
;return n(v,{children:[n(`div`,{class:`row`,children:[n(`b`,{class:r===`failing`?`failing`:``,children:[a&&`${t}: `,B(`health.${r}`)]}),n(h,{small:!0,"aria-disabled":c.value,"aria-label":B(`health.testLabel`,{name:t}),onClick:()=>void u(d),children:B(`health.test`)})]}),i.map(t=>n(as,{section:e,...t},t.node)),n(`div`,{role:`status`,children:c.value?B(`health.testing`):s.value&&n(os,{section:e,...s.value})}),n(dt,{text:l.value})]})}
function as({node:e,last_success_at:t,last_error:r,circuit_open:i,section:a}){let o=[e,i&&B(`health.open`),t&&B(`health.success`,{time:b(t)}),r&&B(`health.error`,{time:b(r.at)})]
;return n(`p`,{class:`soft`,children:[o.filter(Boolean).join(` · `),` `,r&&n(v,{children:[`(`,n(q,{section:a,text:r.detail}),`)`]})]})}
function os({stage:e,duration_ms:t,detail:r,findings:i,section:a}){return n(W,{kind:e?`warning`:`info`,children:[e?B(`health.stage.${e}`):B(`health.passed`,{time:t}),` `,n(q,{section:a,text:r}),n(`ul`,{class:`admin-words`,children:i.map(({text:e,fix:t})=>n(`li`,{children:[n(q,{text:e}),` `,t&&n(q,{text:t})]},e))})]})}
function ss({name:e}){let t=ei(()=>o(`GET /v1/channels`,{}),J,M.value).data.value?.channels.find(t=>t.name===e)
;return t?n(cs,{...t}):null}
function cs({status:e,last_received_at:t,last_bad_signature_at:r,last_error:i}){return n(v,{children:[e!==`ok`&&n(W,{kind:`warning`,children:[B(`channel.${e}`),`. `,i&&n(q,{text:i.detail}),` `,i?.fix&&n(q,{text:i.fix})]}),t&&n(`p`,{class:`soft`,children:B(`channel.received`,{time:b(t)})}),r&&n(`p`,{class:`soft`,children:B(`channel.badSignature`,{time:b(r)})})]})}
function ls({name:e}){let t=C(!1)
;return n(v,{children:[n(h,{small:!0,"aria-expanded":t.value,onClick:()=>t.value=!t.value,children:B(`failed.title`)}),t.value&&n(us,{name:e})]})}
function us({name:e}){let t=S(()=>o(`GET /v1/records`,{query:{undelivered:e,limit:es}}),e)
;return t.problem.value?.status===403?n(`p`,{children:B(`failed.forbidden`)}):n(U,{resource:t,children:({records:e,cursor:t})=>n(v,{children:[e.length===0&&n(`p`,{children:B(`failed.none`)}),n(`ul`,{class:`admin-words`,children:e.map(({session:e,service:t,started:r})=>n(`li`,{children:n(`a`,{href:ie({view:`all`,open:e}),children:`${b(r)} · ${t}`})},e))}),t&&e.length>0&&n(`p`,{class:`soft`,children:B(`failed.newest`,{count:e.length})})]})})}
var X=30
;function ds({section:e,name:r}){let i=V()
,a=ce()
,o=C(``)
,s=P(`agent`)>X
,c=S(()=>eo(`agent`,{q:o.peek()||(P(`agent`)>X?r:``),limit:X}),r,`${M} ${o}`)
,l=({values:t},n=`${e}s`)=>nr(t[n]).map(String)
,u=e=>l(e,`roles`).some(e=>/^(agent|bot)$/i.test(e))
,d=to(c.data.value??[],i.entries.value)(`agent`)
,f=e===`queue`?d.filter(u):d
,p=e=>l(e).includes(r)
,m=t=>i.put(t,{...t.values,[`${e}s`]:ua(l(t),r)})
,h=c.data.value&&!s&&P(`sign_in`)===0&&!f.some(p)
,g=B(`members.${e}`)
;return n(`div`,{class:`admin-fields`,children:n(`div`,{class:`admin-field`,role:`group`,"aria-labelledby":a,"aria-describedby":`${a}-notes`,children:[n(`span`,{class:`name`,id:a,children:g}),n(`div`,{children:[n(`div`,{class:`control admin-rows`,children:[s&&n(ca,{label:B(`members.search`),onSearch:e=>o.value=e}),n(U,{resource:c,children:()=>n(`div`,{class:`admin-checks`,children:f.map(e=>n(la,{checked:p(e),onToggle:()=>m(e),children:[e.title,f.some(t=>t!==e&&t.title===e.title)&&` (${e.name})`]},e.name))})})]}),n(`div`,{class:`admin-notes`,id:`${a}-notes`,children:[h&&n(`p`,{class:`warning`,children:[n(t,{size:`small`}),` `,B(`members.none`)]}),n(`p`,{children:[n(ra,{text:B(`members.${e}.about`),lang:document.documentElement.lang}),` `,s&&B(`members.more`,{count:X})]})]})]})]})})}
var ec=5
;function tc(){let e=cn()
,t=S(()=>dr(`service`,{limit:ec,cursor:e.cursors.peek().at(-1)}),``,`${M} ${e.cursor}`)
;return n(v,{children:[n(U,{resource:t,children:({version:e,entries:t})=>t.map(({name:t,values:r})=>{let i={section:`service`,name:t,version:e,base:r}
;return n(`div`,{class:`admin-status admin-rows`,role:`group`,"aria-label":L(i),children:[n(`h2`,{dir:`auto`,children:L(i)}),n(ea,{stored:i,only:[`keep`]})]},t)})}),n(on,{pages:e,next:t.data.value?.cursor}),n(`h2`,{children:B(`retention.other`)})]})}
var nc=K(()=>_(()=>import(`./flow-FlowEditor.js`),__vite__mapDeps([34,1,2,35,3,15,7,13,36,37,4,38,39,40,41,8,42]),import.meta.url))
,rc=K(()=>_(()=>import(`./channel-ChannelSetup.js`),__vite__mapDeps([43,1,2,7,3,4,44,35,15,13,36,45,16,46,5,37,12,47]),import.meta.url))
,ic=K(()=>_(()=>import(`./sections-ActionTest.js`),__vite__mapDeps([48,1,2,49,50,51,3,13,4]),import.meta.url))
,ac=K(()=>_(()=>import(`./rules-RuleEditor.js`),__vite__mapDeps([52,1,2,35,3,15,7,13,36,44,37,53,54,55,4,8,6,56]),import.meta.url))
,oc=K(()=>_(()=>import(`./service-ServicePage.js`),__vite__mapDeps([57,1,2,35,3,15,7,13,36,44,12,4,6,8,37,41,38,58,16,59]),import.meta.url))
;function sc({section:e,name:t}){let r=V()
,i={section:e,name:t}
,a=di(i)
,o=a.data.value
,s=r.find(i)
,c=s?s.values:o?.base
,l=()=>{o&&r.put(o,void 0),t&&!o?.base&&ci({section:e})
}
,u=[`unit`,`privacy`].includes(e)&&ir.value
,d=e===`accounts`&&o?.base?.encryption_key!==void 0
,f=c&&!u&&!d&&n(v,{children:[e===`agent`&&o?.base&&n(so,{agent:t}),n(h,{small:!0,bare:!0,onClick:l,children:B(t?`entry.delete`:`entry.remove`)})]})
;return n(G,{title:t?z(s??o??i):I(e),parent:t&&n(H,{to:{section:e},children:I(e)}),actions:f,children:[!t&&n(oa,{section:e,path:[],schema:O(e)}),e===`privacy`&&n(tc,{}),n(U,{resource:a,children:e=>n(cc,{stored:e})})]})}
function cc({stored:e}){let t=V()
,{section:r,name:i}=e
,a=t.find(e)
,{base:o}=a??e
,s=a?a.values:o
,c=ui(t,e)
;if(!s)return n(uc,{stored:e});if(r===`flow`)return n(nc,{stored:e,values:s,...c});let l=n(v,{children:[r===`agent`&&e.base?.disabled===!0&&n(W,{kind:`warning`,children:B(`agent.disabled`)}),e.base&&n(rs,{section:r,name:i}),e.base&&r===`action`&&n(ic,{name:i,base:e.base}),c.errors.filter(({key:e})=>!e).map(({message:e})=>n(W,{kind:`error`,children:n(ra,{text:e,section:r,name:i})},e))]})
;if(r===`channel`)return n(rc,{stored:e,values:s,status:l});let u=r===`service`?oc:r===`rule`?ac:lc
;return n(v,{children:[l,(r===`queue`||r===`unit`&&!ir.value)&&n(ds,{section:r,name:i}),n(u,{stored:e,values:s})]})}
var lc=({stored:e})=>n(ea,{stored:e,inherited:ai(e.section)})
;function uc({stored:e}){let t=V()
,r=t.find(e)!==void 0
;return e.name&&!r?n(`p`,{children:B(`entry.missing`,{name:e.name})}):n(`div`,{class:`admin-rows`,children:[n(`p`,{children:B(r?`entry.deleted`:`entry.notSetUp`)}),n(h,{onClick:()=>r?t.revert(e,[]):t.put(e,{}),children:B(r?`entry.keep`:`entry.setUp`)})]})}
var dc=[{name:`home`,Icon:ee,ids:[`page:`]},{name:`chat`,Icon:s,ids:[`service`,`hours`,`push`,`service_defaults`]},{name:`channels`,Icon:ct,ids:[`channel`,`mail`,`messaging`]},{name:`team`,Icon:le,ids:[`agent`,`page:import`,`accounts`,`sign_in`]},{name:`routing`,Icon:ut,ids:[`queue`,`skill`,`workbin`,`routing`]},{name:`automation`,Icon:rt,ids:[`rule`,`flow`,`bot`,`action`,`model`]},{name:`content`,Icon:oe,ids:[`tag`,`link:articles`,`knowledge`,`link:responses`]},{name:`integrations`,Icon:re,ids:[`page:integrations`,`webhook`,`mcp`,`key`,`crm_link`,`gms`]},{name:`privacy`,Icon:p,ids:[`privacy`,`page:privacy`,`mask`,`page:audit`]},{name:`settings`,Icon:at,ids:[`page:versions`,`unit`,`contacts`,`reports`,`storage`]}]
;function el(){let e=(e,t)=>({id:`page:${e}`,title:B(t),to:e?{page:e}:{}})
;return[...(j.data.value?.[`x-order`]??[]).map(e=>({id:e,title:I(e),to:{section:e}})),...io.map(({name:t,title:n})=>e(t,n)),e(``,`page.home`),e(`versions`,`page.versions`),e(`integrations`,`page.integrations`),{id:`link:articles`,title:B(`nav.articles`),to:{},href:`${l(`responses`)}?tab=articles`},{id:`link:responses`,title:B(`nav.responses`),to:{},href:l(`responses`)}]}
function Z(){let e=el()
,t=dc.flatMap(({ids:e})=>e)
;return dc.map(({name:n,Icon:r,ids:i})=>{let a=n===`settings`?e.filter(({id:e})=>!t.includes(e)):[]
;return{name:n,Icon:r,places:[...i.flatMap(t=>e.filter(e=>e.id===t)),...a]}})}
function Q({id:t}){let{page:n=``,section:r}=e.value
;return t===(n||!r?`page:${n}`:r)}
var tl=K(()=>_(()=>import(`./setup-Checklist.js`),__vite__mapDeps([60,1,2,3,7,12,4,14,15,35,13,36,6,8,61,31,28,16,58,59,62]),import.meta.url))
;function nl(){let e=M.value
,t=S(async()=>e>1?en(e):null,String(e)).data.value
,r=!D.value&&P(`service`)>0
,i=r?no.value!==null:!D.value
,a=n(h,{small:!0,bare:!0,onClick:()=>no.value=i?null:`team`,children:B(i?`home.hide`:`home.show`)})
;return n(G,{title:B(i?`home.steps`:`page.home`),actions:r&&a,children:[t&&n(ln,{detail:t}),n(i?tl:rl,{}),t&&!i&&n(v,{children:[n(`h2`,{children:B(`home.latest`)}),n(`p`,{children:[n(H,{to:{page:`versions`,version:String(e)},children:B(`versions.number`,{version:e})}),` `,n(`span`,{class:`soft`,children:[nn(t.author),t.note].filter(Boolean).join(` · `)})]}),n(un,{changes:t.changes,count:t.change_count})]})]})}
function rl(){return n(`ul`,{class:`admin-tasks`,children:Z().map(({name:e,Icon:t,places:[r]})=>e!==`home`&&r&&n(`li`,{children:n(H,{to:r.to,children:[n(t,{size:`large`}),n(`b`,{children:B(`area.${e}`)}),n(`span`,{class:`soft`,children:B(`area.${e}.about`)})]})},e))})}
var il={flow:K(()=>_(()=>import(`./flow-FlowTemplates.js`),__vite__mapDeps([63,1,2,37,3,7,39,40,6,8,38]),import.meta.url)),channel:K(()=>_(()=>import(`./channel-ChannelTiles.js`),__vite__mapDeps([64,1,2,20,21,22,23,24,37,3,7,39,40,6,8,45]),import.meta.url))}
,al=10
,ol=({base:e,values:t})=>B(t?e?`state.changed`:`state.new`:`state.deleted`)
;function sl({section:t}){let r=V()
,i=C(``)
,a=C(!1)
,o=C([])
,s=cn()
,c=S(()=>dr(t,{q:i.peek(),cursor:s.cursors.peek().at(-1)}),t,JSON.stringify([M.value,i.value,s.cursor]))
,l=r.entries.value.filter(e=>e.section===t&&!e.base)
,{field:u}=e.value
,d=c.data.value?.total===1&&l.length===0&&!i.value&&c.data.value.entries[0]?.name
;w(()=>{u&&d&&f({name:d})
},[u,d]);
let p=t===`agent`&&!D.value
,m=e=>{s.cursors.value=[],i.value=e
}
,g=il[t]
,_=!g||i.value!==``||P(t)>al
,ee=!g&&n(h,{small:!0,icon:ue,onClick:()=>a.value=!0,children:B(`list.new`)})
;return n(G,{title:I(t),actions:n(v,{children:[ee,t===`agent`&&n(oo,{primary:!0})]}),children:[n(oa,{section:t,path:[],schema:O(t)}),u&&n(W,{children:B(`list.choose`,{label:R(t,u.split(`.`))})}),_&&n(`div`,{class:`row wrap admin-search`,children:[n(ca,{label:B(`list.search`),onSearch:m}),n(`span`,{class:`soft grow`,role:`status`,children:c.data.value&&B(`list.count`,{count:c.data.value.total})}),o.value.length>0&&n(co,{agents:o.value,onDone:()=>o.value=[]})]}),n(U,{resource:c,children:({entries:e})=>{let r=[...l.filter(({name:t})=>!e.some(e=>e.name===t)),...e]
;return r.length===0?_&&n(`p`,{children:B(i.value?`list.noMatch`:`list.empty`)}):n(cl,{section:t,rows:r,selected:p?o:void 0})}}),n(on,{pages:s,next:c.data.value?.cursor}),g&&n(g,{}),a.value&&n(ro,{section:t,onClose:()=>a.value=!1})]})}
function cl({section:t,rows:r,selected:i}){let a=V()
,o=rr(t)
,s=da(o,ar(o,void 0)).filter(({name:e})=>!F(t,[e]))
,{field:c}=e.value
,l=r.map(({name:e})=>e)
,u=new Set(i?.value)
,d=l.every(e=>u.has(e))
;return n(`table`,{class:`admin-table admin-entries`,children:[n(`thead`,{children:n(`tr`,{children:[i&&n(`td`,{children:n(`input`,{type:`checkbox`,"aria-label":B(`list.selectAll`),checked:d,onChange:()=>{let e=[...u].filter(e=>!l.includes(e))
;i&&(i.value=d?e:[...e,...l])
}})}),n(`th`,{children:B(`list.name`)}),s.map(({name:e})=>n(`th`,{children:R(t,[e])},e))]})}),n(`tbody`,{children:r.map(({name:e,values:r})=>{let o=a.find({section:t,name:e})
;return n(`tr`,{children:[i&&n(`td`,{children:n(`input`,{type:`checkbox`,"aria-label":B(`list.select`,{name:e}),checked:u.has(e),onChange:()=>i.value=ua(i.value,e)})}),n(`th`,{scope:`row`,children:[n(H,{to:{section:t,name:e,...c&&{field:c}},children:z(o??{section:t,name:e,values:r})}),` `,r?.disabled===!0&&n(`span`,{class:`chip`,children:B(`state.disabled`)}),` `,o&&n(`span`,{class:`chip`,children:ol(o)}),t===`agent`&&n(`p`,{class:`soft small-text`,children:[...new Set([e,r?.email??e])].join(` · `)})]}),s.map(({name:e,schema:t})=>{let i=or(o?.values??r,e)??er(t)
;return n(`td`,{children:i===void 0?``:cr(t,i)},e)})]},e)})})]})}
var ll={unit:`business units divisions departments subsidiary tenants Geschäftsbereich Einheiten Abteilung Mandant`,queue:`departments groups Abteilung Gruppe`,workbin:`workbins snoozed parked`,rule:`triggers automations assign distribute round robin escalate filter Auslöser verteilen`,flow:`menu buttons workflow chatbot Menü`,action:`tools functions refund order approval Werkzeuge Erstattung Bestellung Freigabe`,agent:`users staff colleagues invite Benutzer Mitarbeiter einladen`,hours:`business working office schedule Geschäftszeiten`,service:`website snippet embed install code Webseite einbinden`,channel:`WhatsApp Telegram SMS Twilio Facebook Messenger Instagram WeChat Apple mailbox Postfach`,"page:privacy":`erase forget remove delete customer GDPR Kunden löschen vergessen`,"service.appearance.accent":`colour theme`,"service.ask_rating":`CSAT feedback`,"service.leave_message":`offline away`,"accounts.notify":`notifications digest alerts`,"accounts.second_factor":`2FA MFA two-factor`,sign_in:`SSO single sign-on`}
,ul=12
;function dl(){let e=j.data.value??{}
,t=Z().flatMap(({name:e,places:t})=>t.map(t=>({...t,context:B(`area.${e}`),words:[t.id,na(t.id,[]),O(t.id).description]})))
,n=ta(e).filter(({section:e,path:t})=>!F(e,t)).map(t=>{let{section:n,path:r}=t
,i=ia(e,t)
,a=[n,...r].join(`.`)
;return{id:a,title:R(n,r),to:aa(t),context:[I(n),ri(n,r.slice(0,-1))].filter(Boolean).join(` › `),words:[a,na(n,r),i.description,ti(i[`x-group`]??``),...oi(i).map(ni)]}})
;return[...t,...n]}
function eu(e){let t=x(e).trim()
,n=(...e)=>{let n=x(e.join(` `))
;return t.split(/\s+/).every(e=>n.includes(e))}
,r=({id:e,title:r,context:i})=>[x(r)===t,n(r),n(r,i,ll[e]),!0].indexOf(!0)
;return dl().filter(({id:e,title:t,context:r,words:i})=>n(t,r,ll[e],...i)).sort((e,t)=>r(e)-r(t))}
function tu({query:e}){let t=eu(e)
;return n(v,{children:[n(`p`,{class:`soft small-text`,role:`status`,children:t.length>0?B(`reference.found`,{shown:Math.min(ul,t.length),count:t.length}):B(`search.none`)}),n(`ul`,{class:`admin-results`,children:t.slice(0,ul).map(({id:e,title:t,context:r,to:i,href:a})=>n(`li`,{children:n(H,{to:a??i,children:[n(`span`,{children:t}),` `,n(`span`,{class:`soft small-text`,children:r})]})},e))})]})}
var nu=100
;function ru(){let t=C(!1)
,r=C(``)
,i=st(null)
;return nt(()=>{t.value=!1,r.value=``
},[e.value]),n(`nav`,{ref:i,class:`admin-nav ${t.value?`expanded`:``}`,"aria-label":B(`title`),onKeyDown:e=>{let t=[...i.current?.querySelectorAll(`[type=search], .admin-results a`)??[]]
,n=t.indexOf(e.target)
;if(!(n<0||e.isComposing)){if(e.key===`ArrowDown`)t[n+1]?.focus();
else if(e.key===`ArrowUp`)t[n-1]?.focus();
else if(e.key===`Enter`&&n===0)t[1]?.click();
else if(e.key===`Escape`)r.value=``,t[0]?.focus();
else return;e.preventDefault()
}},children:[n(`div`,{class:`row`,children:[n(h,{bare:!0,class:`admin-menu`,icon:et,"aria-expanded":t.value,onClick:()=>t.value=!t.value,children:B(`nav.menu`)}),n(`input`,{type:`search`,class:`field`,maxLength:nu,"aria-label":B(`search.label`),placeholder:B(`search.label`),value:r.value,onInput:({currentTarget:e})=>r.value=e.value})]}),r.value.trim()?n(tu,{query:r.value}):n(iu,{}),n(la,{checked:k.value,onToggle:()=>k.value=!k.value,children:B(`nav.technical`)})]})}
function iu(){let e=ts.value
;return n(`ul`,{class:`admin-areas`,children:Z().map(({name:t,Icon:r,places:i})=>n(`li`,{class:i.some(Q)?`open`:``,children:[n(H,{to:i[0]?.to??{},"aria-current":i.length===1&&i.some(Q)?`page`:void 0,children:[n(r,{}),n(`span`,{class:`cut grow`,children:B(`area.${t}`)}),` `,t===`integrations`&&e>0&&n(`b`,{class:`failing small-text`,children:B(`health.count`,{count:e})})]}),i.length>1&&n(`ul`,{children:i.map(e=>n(au,{place:e},e.id))})]},t))})}
function au({place:e}){let{id:t,title:r,to:i,href:a}=e
,o=V().entries.value.some(({section:e})=>e===t)
;return n(`li`,{children:n(H,{to:a??i,"aria-current":Q(e)?`page`:void 0,children:[n(`span`,{class:`cut grow`,children:r}),` `,o&&n(`span`,{class:`unseen`,children:B(`state.changed`)}),o?n(te,{size:`small`}):n(`span`,{class:`soft small-text`,children:!E(t)&&P(t)||``})]})})}
var ou=15e3
,$=3
;function su(){let e=ei(()=>o(`GET /v1/admin/retention`,{}),ou,M.value).data.value
,t=(e?.rules??[]).flatMap(({pending:e,...t})=>e?[{...t,...e}]:[])
;return t.length===0&&!e?.paused?null:n(`section`,{class:`admin-banner`,"aria-label":B(`retention.title`),children:[e?.paused&&n(`p`,{children:[B(`retention.paused`),` `,n(H,{to:{page:`privacy`},children:B(`page.privacy`)})]}),t.slice(0,$).map(({kind:e,service:t,keep:r,effective_at:i})=>n(`p`,{children:[B(`retention.${e}`,{service:z({section:`service`,name:t??``}),keep:cr({"x-kind":`duration`},r),time:c(i)}),` `,n(H,{to:t?{section:`service`,name:t,field:`keep`}:{section:`privacy`},children:B(`retention.review`)})]},`${e} ${t}`)),t.length>$&&n(H,{to:{page:`privacy`},children:B(`words.more`,{count:t.length-$})})]})}
var cu=new Map(io.map(({name:e,title:t,load:n})=>[e,K(n,t)]))
,lu=K(()=>_(()=>import(`./rules-Rules.js`),__vite__mapDeps([65,1,2,37,3,7,8,12,4,15,5,39,40,6,53,54,55,35,13,36,56]),import.meta.url))
;function uu({who:e}){let t=de(()=>new d(e,{store:new se(`sessionStorage`,`holdfast.admin.`),onFrame(){}}),[])
,r=de(()=>new li(e.agent),[])
;w(()=>(t.start(),()=>t.stop()),[]),w(()=>u.value?ii():void 0,[u.value]);
let i=u.value&&A.problem.value?.status!==403
;return n(si.Provider,{value:r,children:n(ne,{page:`admin`,socket:t,status:i&&n(du,{}),children:i&&A.data.value&&j.data.value?n(ed,{}):n(`main`,{class:`admin denied`,children:n(G,{title:B(`title`),children:i?n(U,{resource:A.data.value?j:A,children:()=>null}):n(W,{kind:`error`,children:B(`notAdmin`)})})})})})}
function du(){return A.data.value?n(`span`,{class:`cut`,children:[B(`status.version`,{version:M.value}),D.value&&` · ${B(`status.readOnly`)}`]}):null}
function ed(){let e=V()
;return w(()=>e.start(),[]),w(()=>void tr.load(),[M.value]),w(()=>void Y.load(),[M.value]),w(()=>sr(Y,J),[]),n(`main`,{class:`admin`,children:[n(ru,{}),n(`div`,{class:`admin-page`,children:[n(su,{}),n(`div`,{class:`admin-work`,children:n(td,{})}),n(rn,{})]}),n(tn,{})]})}
function td(){let{page:t,version:r,section:i,name:a=``}=e.value
,o=V().generation.value
,s=cu.get(t??``)
;return s?n(s,{}):t===`integrations`?n(ns,{}):t===`versions`?r?n(an,{version:Number(r)},r):n(sn,{}):!i||!O(i)[`x-kind`]?n(nl,{}):!a&&i===`rule`?n(lu,{}):!a&&!E(i)?n(sl,{section:i},i):n(sc,{section:i,name:E(i)?``:a},`${i} ${a} ${o}`)}
var nd=document.getElementById(`page`)
;await i(navigator.languages,r),nd&&it(n(function(){let e=tt.value
;return e?n(uu,{who:e},e.agent):n(a,{})},{}),nd);

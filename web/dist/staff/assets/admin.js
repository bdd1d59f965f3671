const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./import-ImportPage.js`,`./shared.js`,`./shared.css`,`./words.js`,`./Notice.js`,`./Sheet.js`,`./NewEntry.js`,`./Link.js`,`./name.js`,`./ImportPage.css`,`./audit-AuditPage.js`,`./Versions.js`,`./Loaded.js`,`./Fold.js`,`./Consequences.js`,`./Prose.js`,`./Copy.js`,`./Versions.css`,`./AuditPage.css`,`./privacy-PrivacyPage.js`,`./channels.js`,`./talk.js`,`./macros.js`,`./talk.css`,`./channels.css`,`./labels.js`,`./PrivacyPage.css`,`./accounts-Account.js`,`./LinkResult.js`,`./Account.css`,`./accounts-Invite.js`,`./Invite.js`,`./review-Review.js`,`./Review.css`,`./flow-FlowEditor.js`,`./Fields.js`,`./Fields.css`,`./catalog.js`,`./templates.js`,`./Tile.js`,`./Tile.css`,`./edit.js`,`./FlowEditor.css`,`./channel-ChannelSetup.js`,`./EntryForm.js`,`./providers.js`,`./Advice.js`,`./ChannelSetup.css`,`./sections-ActionTest.js`,`./ArgumentFields.js`,`./runs.js`,`./Values.js`,`./Values.css`,`./rules-RuleEditor.js`,`./rules.js`,`./i18n.js`,`./PlaceholderButtons.js`,`./rules.css`,`./service-ServicePage.js`,`./Preview.js`,`./Preview.css`,`./setup-Checklist.js`,`./progress.js`,`./Checklist.css`,`./flow-FlowTemplates.js`,`./channel-ChannelTiles.js`,`./rules-Rules.js`]))=>i.map(i=>d[i])
;import{C,Cn as i,En as s,Er as e,Gr as t,J as a,Jn as o,Mt as n,Nr as c,Q as l,Qn as u,R,S,Sn as r,Sr as m,Tt as h,Ut as A,Vr as N,Vt as ee,Wt as te,X as ne,Xt as re,Z as ie,Zr as ae,_n as oe,_r as se,ai,an,ci as v,cn,ei,en,er,ft as y,ii,jr as x,jt as rt,k,li,mn as at,nr as f,pt as p,qr as w,ri,si as T,sn,ut,vn as ur,vt as sr,yt as dt}from"./shared.js";import{a as et,c as tn,i as nn,l as rn,n as le,o as O,r as on,s as st,t as ue,u as ln}from"./Versions.js";import{A as un,B as dn,D,E,F,I as tt,J as tr,L,M,P,S as nr,T as rr,W as ir,Z as ar,_,a as j,b,c as or,ct,d,f as cr,g,i as I,j as lr,k as z,l as B,lt,r as V,s as dr,t as de,u as ti,ut as H,w as ni,x as ot,z as nt}from"./words.js";import{a as U,i as ce,n as oi,r as si,t as W}from"./Link.js";import{t as G}from"./Loaded.js";import{t as K}from"./Notice.js";import{t as q}from"./Sheet.js";import{n as ci,r as it,t as ui}from"./EntryForm.js";import{a as di,i as J,n as ea,o as ta,r as na,t as ra}from"./Prose.js";import{n as Y,t as X}from"./Advice.js";import{n as ia}from"./Copy.js";import{c as aa,l as oa,m as sa,n as ca}from"./Fields.js";import{n as la,t as ua}from"./catalog.js";import{n as da}from"./progress.js";import{t as eo}from"./NewEntry.js";var to=[{name:`import`,title:`page.import`,load:()=>N(()=>import(`./import-ImportPage.js`),__vite__mapDeps([0,1,2,3,4,5,6,7,8,9]),import.meta.url)},{name:`audit`,title:`page.audit`,load:()=>N(()=>import(`./audit-AuditPage.js`),__vite__mapDeps([10,1,2,3,7,4,5,11,12,13,14,15,16,17,18]),import.meta.url)},{name:`privacy`,title:`page.privacy`,load:()=>N(()=>import(`./privacy-PrivacyPage.js`),__vite__mapDeps([19,1,2,3,5,20,21,22,23,24,4,25,11,7,12,13,14,15,16,17,26]),import.meta.url)}]
,no=Y(()=>N(()=>import(`./accounts-Account.js`),__vite__mapDeps([27,1,2,3,28,16,29]),import.meta.url))
,ro=Y(()=>N(()=>import(`./accounts-Invite.js`),__vite__mapDeps([30,31,1,2,3,28,16]),import.meta.url))
;function io({agent:e}){return s(v,{children:[s(no,{agent:e}),!E.value&&s(ao,{agents:[e]}),s(oo,{agent:e})]})}
function ao({agents:e,onDone:t}){let n=w(!1)
,r=w(null)
,{busy:i,error:a,run:o}=y(j)
,c={count:e.length,name:e[0]??``}
,l=async()=>{let t={"If-Match":String(_.peek()),"Idempotency-Key":m()}
,n=await lr(f(`POST /v1/admin/config/password-resets`,{header:t,body:{agents:e},timeoutMs:g}))
;r.value=n.passwords,un(n.version)
}
,u=()=>{r.value&&t?.(),n.value=!1,r.value=null
}
,[R,S]=r.value??[]
;return s(v,{children:[s(h,{small:!0,onClick:()=>n.value=!0,children:H(`agent.reset`,c)}),n.value&&s(dt,{title:H(`agent.reset`,c),action:r.value?void 0:H(`agent.resetNow`),disabled:i.value,error:a.value,onSubmit:()=>void o(l),onClose:u,children:[s(`p`,{role:`status`,children:H(r.value?`agent.resetDone`:`agent.resetExplain`,c)}),R&&!S&&s(ia,{text:R.password,label:H(`agent.temporary`)}),S&&s(h,{icon:A,onClick:()=>function(e){let t=e.map(({name:e,password:t})=>`${e.replace(/^[+@-]/,`'$&`)},${t}\r
`)
,n=URL.createObjectURL(new Blob([`name,password\r
`,...t],{type:`text/csv`}))
;Object.assign(document.createElement(`a`),{href:n,download:`passwords.csv`}).click(),setTimeout(()=>URL.revokeObjectURL(n),6e4)
}(r.value??[]),children:H(`agent.download`)})]})]})}
function oo({agent:e}){let t=w(`closed`)
,{busy:n,error:r,run:i}=y(j)
,a=async()=>{await f(`POST /v1/admin/agents/{agent}/sign-out`,{path:{agent:e}}),t.value=`done`
}
;return s(v,{children:[s(h,{small:!0,onClick:()=>t.value=`asking`,children:H(`agent.signOut`)}),t.value!==`closed`&&s(dt,{title:H(`agent.signOut`),action:t.value===`asking`?H(`agent.signOutNow`):void 0,disabled:n.value,error:r.value,onSubmit:()=>void i(a),onClose:()=>t.value=`closed`,children:s(`p`,{role:`status`,children:H(t.value===`asking`?`agent.signOutExplain`:`agent.signOutDone`,{name:e})})})]})}
var so=Y(()=>N(()=>import(`./review-Review.js`),__vite__mapDeps([32,1,2,33]),import.meta.url))
,Z=new ut(async()=>(await o(`GET /v1/admin/integrations`,{})).integrations)
,co=ae(()=>Z.data.value?.filter(({status:e})=>e===`failing`).length??0)
;function lo(){return s(q,{title:H(`page.integrations`),children:s(G,{resource:Z,children:e=>e.length===0?s(`p`,{children:H(`health.none`)}):e.map(e=>{let{kind:t,name:n}=e
;return s(`div`,{class:`admin-status admin-rows`,children:[s(`h2`,{children:s(W,{to:D(t)?{section:t}:{section:t,name:n},children:I({section:t,name:n===t?``:n})})}),s(es,{integration:e})]},`${t} ${n}`)})})})}
function uo({section:e,name:t}){let n=(Z.data.value??[]).filter(n=>n.kind===e&&(!t||n.name===t))
;return n.length===0?null:s(`section`,{class:`admin-status admin-rows`,"aria-label":H(`health.title`),children:[n.map(t=>s(es,{integration:t,isNamed:e===`push`},t.name)),e===`channel`&&s(rs,{name:t}),e===`channel`&&s(so,{name:t}),(e===`channel`||e===`webhook`)&&s(as,{name:t})]})}
function es({integration:{kind:e,name:t,status:n,nodes:r},isNamed:i}){let a=w(null)
,{busy:c,error:l,run:u}=y(j)
,R=async()=>{a.value=null,a.value=await o(`POST /v1/admin/integrations/{kind}/{name}/test`,{path:{kind:e,name:t},timeoutMs:g}),Z.load()
}
;return s(v,{children:[s(`div`,{class:`row`,children:[s(`b`,{class:n===`failing`?`failing`:``,children:[i&&`${t}: `,H(`health.${n}`)]}),s(h,{small:!0,"aria-disabled":c.value,"aria-label":H(`health.testLabel`,{name:t}),onClick:()=>void u(R),children:H(`health.test`)})]}),r.map(t=>s(ts,{section:e,...t},t.node)),s(`div`,{role:`status`,children:c.value?H(`health.testing`):a.value&&s(ns,{section:e,...a.value})}),s(sr,{text:l.value})]})}
function ts({node:e,last_success_at:t,last_error:n,circuit_open:r,section:i}){let a=[e,r&&H(`health.open`),t&&H(`health.success`,{time:x(t)}),n&&H(`health.error`,{time:x(n.at)})]
;return s(`p`,{class:`soft`,children:[a.filter(Boolean).join(` · `),` `,n&&s(v,{children:[`(`,s(X,{section:i,text:n.detail}),`)`]})]})}
function ns({stage:e,duration_ms:t,detail:n,findings:r,section:i}){return s(K,{kind:e?`warning`:`info`,children:[e?H(`health.stage.${e}`):H(`health.passed`,{time:t}),` `,s(X,{section:i,text:n}),s(`ul`,{class:`admin-words`,children:r.map(({text:e,fix:t})=>s(`li`,{children:[s(X,{text:e}),` `,t&&s(X,{text:t})]},e))})]})}
function rs({name:e}){let t=lt(()=>o(`GET /v1/channels`,{}),15e3,_.value).data.value?.channels.find(t=>t.name===e)
;return t?s(is,{...t}):null}
function is({status:e,last_received_at:t,last_bad_signature_at:n,last_error:r}){return s(v,{children:[e!==`ok`&&s(K,{kind:`warning`,children:[H(`channel.${e}`),`. `,r&&s(X,{text:r.detail}),` `,r?.fix&&s(X,{text:r.fix})]}),t&&s(`p`,{class:`soft`,children:H(`channel.received`,{time:x(t)})}),n&&s(`p`,{class:`soft`,children:H(`channel.badSignature`,{time:x(n)})})]})}
function as({name:e}){let t=w(!1)
;return s(v,{children:[s(h,{small:!0,"aria-expanded":t.value,onClick:()=>t.value=!t.value,children:H(`failed.title`)}),t.value&&s(os,{name:e})]})}
function os({name:e}){let t=p(()=>o(`GET /v1/records`,{query:{undelivered:e,limit:20}}),e)
;return t.problem.value?.status===403?s(`p`,{children:H(`failed.forbidden`)}):s(G,{resource:t,children:({records:e,cursor:t})=>s(v,{children:[e.length===0&&s(`p`,{children:H(`failed.none`)}),s(`ul`,{class:`admin-words`,children:e.map(({session:e,service:t,started:n})=>s(`li`,{children:s(`a`,{href:ie({view:`all`,open:e}),children:`${x(n)} · ${t}`})},e))}),t&&e.length>0&&s(`p`,{class:`soft`,children:H(`failed.newest`,{count:e.length})})]})})}
function ss({section:e,name:t}){let n=U()
,r=ai()
,a=w(``)
,o=b(`agent`)>30
,c=p(()=>la(`agent`,{q:a.peek()||(b(`agent`)>30?t:``),limit:30}),t,`${_} ${a}`)
,l=({values:t},n=`${e}s`)=>tr(t[n]).map(String)
,u=e=>l(e,`roles`).some(e=>/^(agent|bot)$/i.test(e))
,R=ua(c.data.value??[],n.entries.value)(`agent`)
,S=e===`queue`?R.filter(u):R
,C=e=>l(e).includes(t)
,m=c.data.value&&!o&&b(`sign_in`)===0&&!S.some(C)
,h=H(`members.${e}`)
;return s(`div`,{class:`admin-fields`,children:s(`div`,{class:`admin-field`,role:`group`,"aria-labelledby":r,"aria-describedby":`${r}-notes`,children:[s(`span`,{class:`name`,id:r,children:h}),s(`div`,{children:[s(`div`,{class:`control admin-rows`,children:[o&&s(aa,{label:H(`members.search`),onSearch:e=>a.value=e}),s(G,{resource:c,children:()=>s(`div`,{class:`admin-checks`,children:S.map(r=>s(oa,{checked:C(r),onToggle:()=>(r=>n.put(r,{...r.values,[`${e}s`]:sa(l(r),t)}))(r),children:[r.title,S.some(e=>e!==r&&e.title===r.title)&&` (${r.name})`]},r.name))})})]}),s(`div`,{class:`admin-notes`,id:`${r}-notes`,children:[m&&s(`p`,{class:`warning`,children:[s(i,{size:`small`}),` `,H(`members.none`)]}),s(`p`,{children:[s(ea,{text:H(`members.${e}.about`),lang:document.documentElement.lang}),` `,o&&H(`members.more`,{count:30})]})]})]})]})})}
function cs(){let e=st()
,t=p(()=>z(`service`,{limit:5,cursor:e.cursors.peek().at(-1)}),``,`${_} ${e.cursor}`)
;return s(v,{children:[s(G,{resource:t,children:({version:e,entries:t})=>t.map(({name:t,values:n})=>{let r={section:`service`,name:t,version:e,base:n}
;return s(`div`,{class:`admin-status admin-rows`,role:`group`,"aria-label":I(r),children:[s(`h2`,{dir:`auto`,children:I(r)}),s(ui,{stored:r,only:[`keep`]})]},t)})}),s(O,{pages:e,next:t.data.value?.cursor}),s(`h2`,{children:H(`retention.other`)})]})}
var ls=Y(()=>N(()=>import(`./flow-FlowEditor.js`),__vite__mapDeps([34,1,2,35,3,15,7,13,36,37,4,38,39,40,41,8,42]),import.meta.url))
,us=Y(()=>N(()=>import(`./channel-ChannelSetup.js`),__vite__mapDeps([43,1,2,7,3,4,44,35,15,13,36,45,16,46,5,37,12,47]),import.meta.url))
,ds=Y(()=>N(()=>import(`./sections-ActionTest.js`),__vite__mapDeps([48,1,2,49,50,51,52,3,13,4]),import.meta.url))
,ec=Y(()=>N(()=>import(`./rules-RuleEditor.js`),__vite__mapDeps([53,1,2,35,3,15,7,13,36,44,37,54,55,56,4,8,6,57]),import.meta.url))
,tc=Y(()=>N(()=>import(`./service-ServicePage.js`),__vite__mapDeps([58,1,2,35,3,15,7,13,36,44,12,4,6,8,37,41,38,59,16,60]),import.meta.url))
;function nc({section:e,name:t}){let n=U()
,r={section:e,name:t}
,i=it(r)
,a=i.data.value
,o=n.find(r)
,c=o?o.values:a?.base
,l=()=>{a&&n.put(a,void 0),t&&!a?.base&&oi({section:e})
}
,u=[`unit`,`privacy`].includes(e)&&rr.value
,R=e===`accounts`&&a?.base?.encryption_key!==void 0
,S=c&&!u&&!R&&s(v,{children:[e===`agent`&&a?.base&&s(io,{agent:t}),s(h,{small:!0,bare:!0,onClick:l,children:H(t?`entry.delete`:`entry.remove`)})]})
;return s(q,{title:t?V(o??a??r):d(e),parent:t&&s(W,{to:{section:e},children:d(e)}),actions:S,children:[!t&&s(ra,{section:e,path:[],schema:F(e)}),e===`privacy`&&s(cs,{}),s(G,{resource:i,children:e=>s(rc,{stored:e})})]})}
function rc({stored:e}){let t=U()
,{section:n,name:r}=e
,i=t.find(e)
,{base:a}=i??e
,o=i?i.values:a
,c=ci(t,e)
;if(!o)return s(ac,{stored:e});if(n===`flow`)return s(ls,{stored:e,values:o,...c});let l=s(v,{children:[n===`agent`&&e.base?.disabled===!0&&s(K,{kind:`warning`,children:H(`agent.disabled`)}),e.base&&s(uo,{section:n,name:r}),e.base&&n===`action`&&s(ds,{name:r,base:e.base}),c.errors.filter(({key:e})=>!e).map(({message:e})=>s(K,{kind:`error`,children:s(ea,{text:e,section:n,name:r})},e))]})
;if(n===`channel`)return s(us,{stored:e,values:o,status:l});let u=n===`service`?tc:n===`rule`?ec:ic
;return s(v,{children:[l,(n===`queue`||n===`unit`&&!rr.value)&&s(ss,{section:n,name:r}),s(u,{stored:e,values:o})]})}
var ic=({stored:e})=>s(ui,{stored:e,inherited:ot(e.section)})
;function ac({stored:e}){let t=U()
,n=t.find(e)!==void 0
;return e.name&&!n?s(`p`,{children:H(`entry.missing`,{name:e.name})}):s(`div`,{class:`admin-rows`,children:[s(`p`,{children:H(n?`entry.deleted`:`entry.notSetUp`)}),s(h,{onClick:()=>n?t.revert(e,[]):t.put(e,{}),children:H(n?`entry.keep`:`entry.setUp`)})]})}
var oc=[{name:`home`,Icon:ee,ids:[`page:`]},{name:`chat`,Icon:n,ids:[`service`,`hours`,`push`,`service_defaults`]},{name:`channels`,Icon:sn,ids:[`channel`,`mail`,`messaging`]},{name:`team`,Icon:an,ids:[`agent`,`page:import`,`accounts`,`sign_in`]},{name:`routing`,Icon:ur,ids:[`queue`,`skill`,`workbin`,`routing`]},{name:`automation`,Icon:rt,ids:[`rule`,`flow`,`bot`,`action`,`model`]},{name:`content`,Icon:oe,ids:[`tag`,`link:articles`,`knowledge`,`link:responses`]},{name:`integrations`,Icon:re,ids:[`page:integrations`,`webhook`,`mcp`,`key`,`crm_link`,`gms`]},{name:`privacy`,Icon:r,ids:[`privacy`,`page:privacy`,`mask`,`page:audit`]},{name:`settings`,Icon:at,ids:[`page:versions`,`unit`,`contacts`,`reports`,`storage`]}]
;function Q(){let e=function(){let e=(e,t)=>({id:`page:${e}`,title:H(t),to:e?{page:e}:{}})
;return[...(P.data.value?.[`x-order`]??[]).map(e=>({id:e,title:d(e),to:{section:e}})),...to.map(({name:t,title:n})=>e(t,n)),e(``,`page.home`),e(`versions`,`page.versions`),e(`integrations`,`page.integrations`),{id:`link:articles`,title:H(`nav.articles`),to:{},href:`${l(`responses`)}?tab=articles`},{id:`link:responses`,title:H(`nav.responses`),to:{},href:l(`responses`)}]}()
,t=oc.flatMap(({ids:e})=>e)
;return oc.map(({name:n,Icon:r,ids:i})=>{let a=n===`settings`?e.filter(({id:e})=>!t.includes(e)):[]
;return{name:n,Icon:r,places:[...i.flatMap(t=>e.filter(e=>e.id===t)),...a]}})}
function $({id:e}){let{page:t=``,section:n}=C.value
;return e===(t||!n?`page:${t}`:n)}
var sc=Y(()=>N(()=>import(`./setup-Checklist.js`),__vite__mapDeps([61,1,2,3,7,12,4,14,15,35,13,36,6,8,62,31,28,16,59,60,63]),import.meta.url))
;function cc(){let e=_.value
,t=p(async()=>e>1?et(e):null,String(e)).data.value
,n=!E.value&&b(`service`)>0
,r=n?da.value!==null:!E.value
,i=s(h,{small:!0,bare:!0,onClick:()=>da.value=r?null:`team`,children:H(r?`home.hide`:`home.show`)})
;return s(q,{title:H(r?`home.steps`:`page.home`),actions:n&&i,children:[t&&s(ue,{detail:t}),s(r?sc:lc,{}),t&&!r&&s(v,{children:[s(`h2`,{children:H(`home.latest`)}),s(`p`,{children:[s(W,{to:{page:`versions`,version:String(e)},children:H(`versions.number`,{version:e})}),` `,s(`span`,{class:`soft`,children:[nn(t.author),t.note].filter(Boolean).join(` · `)})]}),s(ln,{changes:t.changes,count:t.change_count})]})]})}
function lc(){return s(`ul`,{class:`admin-tasks`,children:Q().map(({name:e,Icon:t,places:[n]})=>e!==`home`&&n&&s(`li`,{children:s(W,{to:n.to,children:[s(t,{size:`large`}),s(`b`,{children:H(`area.${e}`)}),s(`span`,{class:`soft`,children:H(`area.${e}.about`)})]})},e))})}
var uc={flow:Y(()=>N(()=>import(`./flow-FlowTemplates.js`),__vite__mapDeps([64,1,2,37,3,7,39,40,6,8,38]),import.meta.url)),channel:Y(()=>N(()=>import(`./channel-ChannelTiles.js`),__vite__mapDeps([65,1,2,20,21,22,23,24,37,3,7,39,40,6,8,45]),import.meta.url))}
,dc=({base:e,values:t})=>H(t?e?`state.changed`:`state.new`:`state.deleted`)
;function el({section:e}){let t=U()
,n=w(``)
,r=w(!1)
,i=w([])
,a=st()
,o=p(()=>z(e,{q:n.peek(),cursor:a.cursors.peek().at(-1)}),e,JSON.stringify([_.value,n.value,a.cursor]))
,c=t.entries.value.filter(t=>t.section===e&&!t.base)
,{field:l}=C.value
,u=o.data.value?.total===1&&c.length===0&&!n.value&&o.data.value.entries[0]?.name
;T(()=>{l&&u&&S({name:u})
},[l,u]);
let R=e===`agent`&&!E.value
,m=e=>{a.cursors.value=[],n.value=e
}
,A=uc[e]
,N=!A||n.value!==``||b(e)>10
,ee=!A&&s(h,{small:!0,icon:cn,onClick:()=>r.value=!0,children:H(`list.new`)})
;return s(q,{title:d(e),actions:s(v,{children:[ee,e===`agent`&&s(ro,{primary:!0})]}),children:[s(ra,{section:e,path:[],schema:F(e)}),l&&s(K,{children:H(`list.choose`,{label:B(e,l.split(`.`))})}),N&&s(`div`,{class:`row wrap admin-search`,children:[s(aa,{label:H(`list.search`),onSearch:m}),s(`span`,{class:`soft grow`,role:`status`,children:o.data.value&&H(`list.count`,{count:o.data.value.total})}),i.value.length>0&&s(ao,{agents:i.value,onDone:()=>i.value=[]})]}),s(G,{resource:o,children:({entries:t})=>{let r=[...c.filter(({name:e})=>!t.some(t=>t.name===e)),...t]
;return r.length===0?N&&s(`p`,{children:H(n.value?`list.noMatch`:`list.empty`)}):s(tl,{section:e,rows:r,selected:R?i:void 0})}}),s(O,{pages:a,next:o.data.value?.cursor}),A&&s(A,{}),r.value&&s(eo,{section:e,onClose:()=>r.value=!1})]})}
function tl({section:e,rows:t,selected:n}){let r=U()
,i=nr(e)
,a=ca(i,ir(i,void 0)).filter(({name:t})=>!or(e,[t]))
,{field:o}=C.value
,c=t.map(({name:e})=>e)
,l=new Set(n?.value)
,u=c.every(e=>l.has(e))
;return s(`table`,{class:`admin-table admin-entries`,children:[s(`thead`,{children:s(`tr`,{children:[n&&s(`td`,{children:s(`input`,{type:`checkbox`,"aria-label":H(`list.selectAll`),checked:u,onChange:()=>{let e=[...l].filter(e=>!c.includes(e))
;n&&(n.value=u?e:[...e,...c])
}})}),s(`th`,{children:H(`list.name`)}),a.map(({name:t})=>s(`th`,{children:B(e,[t])},t))]})}),s(`tbody`,{children:t.map(({name:t,values:i})=>{let c=r.find({section:e,name:t})
;return s(`tr`,{children:[n&&s(`td`,{children:s(`input`,{type:`checkbox`,"aria-label":H(`list.select`,{name:t}),checked:l.has(t),onChange:()=>n.value=sa(n.value,t)})}),s(`th`,{scope:`row`,children:[s(W,{to:{section:e,name:t,...o&&{field:o}},children:V(c??{section:e,name:t,values:i})}),` `,i?.disabled===!0&&s(`span`,{class:`chip`,children:H(`state.disabled`)}),` `,c&&s(`span`,{class:`chip`,children:dc(c)}),e===`agent`&&s(`p`,{class:`soft small-text`,children:[...new Set([t,i?.email??t])].join(` · `)})]}),a.map(({name:e,schema:t})=>{let n=ar(c?.values??i,e)??dn(t)
;return s(`td`,{children:n===void 0?``:cr(t,n)},e)})]},t)})})]})}
var nl={unit:`business units divisions departments subsidiary tenants Geschäftsbereich Einheiten Abteilung Mandant`,queue:`departments groups Abteilung Gruppe`,workbin:`workbins snoozed parked`,rule:`triggers automations assign distribute round robin escalate filter Auslöser verteilen`,flow:`menu buttons workflow chatbot Menü`,action:`tools functions refund order approval Werkzeuge Erstattung Bestellung Freigabe`,agent:`users staff colleagues invite Benutzer Mitarbeiter einladen`,hours:`business working office schedule Geschäftszeiten`,service:`website snippet embed install code Webseite einbinden`,channel:`WhatsApp Telegram SMS Twilio Facebook Messenger Instagram WeChat Apple mailbox Postfach`,"page:privacy":`erase forget remove delete customer GDPR Kunden löschen vergessen`,"service.appearance.accent":`colour theme`,"service.ask_rating":`CSAT feedback`,"service.leave_message":`offline away`,"accounts.notify":`notifications digest alerts`,"accounts.second_factor":`2FA MFA two-factor`,sign_in:`SSO single sign-on`}
;function rl({query:e}){let t=function(e){let t=k(e).trim()
,n=(...e)=>{let n=k(e.join(` `))
;return t.split(/\s+/).every(e=>n.includes(e))}
,r=({id:e,title:r,context:i})=>[k(r)===t,n(r),n(r,i,nl[e]),!0].indexOf(!0)
;return function(){let e=P.data.value??{}
,t=Q().flatMap(({name:e,places:t})=>t.map(t=>({...t,context:H(`area.${e}`),words:[t.id,J(t.id,[]),F(t.id).description]})))
,n=di(e).filter(({section:e,path:t})=>!or(e,t)).map(t=>{let{section:n,path:r}=t
,i=ta(e,t)
,a=[n,...r].join(`.`)
;return{id:a,title:B(n,r),to:na(t),context:[d(n),ti(n,r.slice(0,-1))].filter(Boolean).join(` › `),words:[a,J(n,r),i.description,dr(i[`x-group`]??``),...nt(i).map(de)]}})
;return[...t,...n]}().filter(({id:e,title:t,context:r,words:i})=>n(t,r,nl[e],...i)).sort((e,t)=>r(e)-r(t))}(e)
;return s(v,{children:[s(`p`,{class:`soft small-text`,role:`status`,children:t.length>0?H(`reference.found`,{shown:Math.min(12,t.length),count:t.length}):H(`search.none`)}),s(`ul`,{class:`admin-results`,children:t.slice(0,12).map(({id:e,title:t,context:n,to:r,href:i})=>s(`li`,{children:s(W,{to:i??r,children:[s(`span`,{children:t}),` `,s(`span`,{class:`soft small-text`,children:n})]})},e))})]})}
function il(){let e=w(!1)
,t=w(``)
,n=ri(null)
;return ii(()=>{e.value=!1,t.value=``
},[C.value]),s(`nav`,{ref:n,class:`admin-nav ${e.value?`expanded`:``}`,"aria-label":H(`title`),onKeyDown:e=>{let r=[...n.current?.querySelectorAll(`[type=search], .admin-results a`)??[]]
,i=r.indexOf(e.target)
;if(!(i<0||e.isComposing)){if(e.key===`ArrowDown`)r[i+1]?.focus();
else if(e.key===`ArrowUp`)r[i-1]?.focus();
else if(e.key===`Enter`&&i===0)r[1]?.click();
else if(e.key===`Escape`)t.value=``,r[0]?.focus();
else return;e.preventDefault()
}},children:[s(`div`,{class:`row`,children:[s(h,{bare:!0,class:`admin-menu`,icon:en,"aria-expanded":e.value,onClick:()=>e.value=!e.value,children:H(`nav.menu`)}),s(`input`,{type:`search`,class:`field`,maxLength:100,"aria-label":H(`search.label`),placeholder:H(`search.label`),value:t.value,onInput:({currentTarget:e})=>t.value=e.value})]}),t.value.trim()?s(rl,{query:t.value}):s(al,{}),s(oa,{checked:L.value,onToggle:()=>L.value=!L.value,children:H(`nav.technical`)})]})}
function al(){let e=co.value
;return s(`ul`,{class:`admin-areas`,children:Q().map(({name:t,Icon:n,places:r})=>s(`li`,{class:r.some($)?`open`:``,children:[s(W,{to:r[0]?.to??{},"aria-current":r.length===1&&r.some($)?`page`:void 0,children:[s(n,{}),s(`span`,{class:`cut grow`,children:H(`area.${t}`)}),` `,t===`integrations`&&e>0&&s(`b`,{class:`failing small-text`,children:H(`health.count`,{count:e})})]}),r.length>1&&s(`ul`,{children:r.map(e=>s(ol,{place:e},e.id))})]},t))})}
function ol({place:e}){let{id:t,title:n,to:r,href:i}=e
,a=U().entries.value.some(({section:e})=>e===t)
;return s(`li`,{children:s(W,{to:i??r,"aria-current":$(e)?`page`:void 0,children:[s(`span`,{class:`cut grow`,children:n}),` `,a&&s(`span`,{class:`unseen`,children:H(`state.changed`)}),a?s(te,{size:`small`}):s(`span`,{class:`soft small-text`,children:!D(t)&&b(t)||``})]})})}
function sl(){let e=lt(()=>o(`GET /v1/admin/retention`,{}),15e3,_.value).data.value
,t=(e?.rules??[]).flatMap(({pending:e,...t})=>e?[{...t,...e}]:[])
;return t.length===0&&!e?.paused?null:s(`section`,{class:`admin-banner`,"aria-label":H(`retention.title`),children:[e?.paused&&s(`p`,{children:[H(`retention.paused`),` `,s(W,{to:{page:`privacy`},children:H(`page.privacy`)})]}),t.slice(0,3).map(({kind:e,service:t,keep:n,effective_at:r})=>s(`p`,{children:[H(`retention.${e}`,{service:V({section:`service`,name:t??``}),keep:cr({"x-kind":`duration`},n),time:c(r)}),` `,s(W,{to:t?{section:`service`,name:t,field:`keep`}:{section:`privacy`},children:H(`retention.review`)})]},`${e} ${t}`)),t.length>3&&s(W,{to:{page:`privacy`},children:H(`words.more`,{count:t.length-3})})]})}
var cl=new Map(to.map(({name:e,title:t,load:n})=>[e,Y(n,t)]))
,ll=Y(()=>N(()=>import(`./rules-Rules.js`),__vite__mapDeps([66,1,2,37,3,7,8,12,4,15,5,39,40,6,54,55,56,35,13,36,57]),import.meta.url))
;function ul({who:e}){let t=ei(()=>new R(e,{store:new se(`sessionStorage`,`holdfast.admin.`),onFrame(){}}),[])
,n=ei(()=>new si(e.agent),[])
;T(()=>(t.start(),()=>t.stop()),[]),T(()=>u.value?ni():void 0,[u.value]);
let r=u.value&&M.problem.value?.status!==403
;return s(ce.Provider,{value:n,children:s(ne,{page:`admin`,socket:t,status:r&&s(dl,{}),children:r&&M.data.value&&P.data.value?s(eu,{}):s(`main`,{class:`admin denied`,children:s(q,{title:H(`title`),children:r?s(G,{resource:M.data.value?P:M,children:()=>null}):s(K,{kind:`error`,children:H(`notAdmin`)})})})})})}
function dl(){return M.data.value?s(`span`,{class:`cut`,children:[H(`status.version`,{version:_.value}),E.value&&` · ${H(`status.readOnly`)}`]}):null}
function eu(){let e=U()
;return T(()=>e.start(),[]),T(()=>void tt.load(),[_.value]),T(()=>void Z.load(),[_.value]),T(()=>ct(Z,15e3),[]),s(`main`,{class:`admin`,children:[s(il,{}),s(`div`,{class:`admin-page`,children:[s(sl,{}),s(`div`,{class:`admin-work`,children:s(tu,{})}),s(rn,{})]}),s(tn,{})]})}
function tu(){let{page:e,version:t,section:n,name:r=``}=C.value
,i=U().generation.value
,a=cl.get(e??``)
;return a?s(a,{}):e===`integrations`?s(lo,{}):e===`versions`?t?s(le,{version:Number(t)},t):s(on,{}):!n||!F(n)[`x-kind`]?s(cc,{}):!r&&n===`rule`?s(ll,{}):!r&&!D(n)?s(el,{section:n},n):s(nc,{section:n,name:D(n)?``:r},`${n} ${r} ${i}`)}
var nu=document.getElementById(`page`)
;await t(navigator.languages,e),nu&&li(s(function(){let e=er.value
;return e?s(ul,{who:e},e.agent):s(a,{})},{}),nu);

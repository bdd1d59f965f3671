const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./import-ImportPage.js`,`./shared.js`,`./shared.css`,`./words.js`,`./Notice.js`,`./Sheet.js`,`./NewEntry.js`,`./Link.js`,`./name.js`,`./ImportPage.css`,`./audit-AuditPage.js`,`./Versions.js`,`./Loaded.js`,`./Fold.js`,`./Consequences.js`,`./Prose.js`,`./Copy.js`,`./Versions.css`,`./AuditPage.css`,`./privacy-PrivacyPage.js`,`./channels.js`,`./talk.js`,`./macros.js`,`./talk.css`,`./channels.css`,`./labels.js`,`./PrivacyPage.css`,`./accounts-Account.js`,`./LinkResult.js`,`./Account.css`,`./accounts-Invite.js`,`./Invite.js`,`./review-Review.js`,`./Review.css`,`./flow-FlowEditor.js`,`./Fields.js`,`./Fields.css`,`./catalog.js`,`./templates.js`,`./Tile.js`,`./Tile.css`,`./edit.js`,`./FlowEditor.css`,`./channel-ChannelSetup.js`,`./EntryForm.js`,`./providers.js`,`./Advice.js`,`./ChannelSetup.css`,`./sections-ActionTest.js`,`./ArgumentFields.js`,`./runs.js`,`./Values.js`,`./Values.css`,`./rules-RuleEditor.js`,`./rules.js`,`./i18n.js`,`./PlaceholderButtons.js`,`./Languages.js`,`./rules.css`,`./service-ServicePage.js`,`./i18n2.js`,`./Preview.js`,`./Preview.css`,`./OwnHours.js`,`./teams-TeamPage.js`,`./stored.js`,`./languages2.js`,`./setup-Checklist.js`,`./progress.js`,`./Checklist.css`,`./flow-FlowTemplates.js`,`./channel-ChannelTiles.js`,`./teams-TeamTable.js`,`./TeamTable.css`,`./rules-Rules.js`]))=>i.map(i=>d[i])
;import{A,B,Br as p,E,Er as i,Gn as a,H as o,It as s,Lt as c,Pr as l,Pt as e,Qr as O,Qt as t,Rr as n,Tt as r,U,Ut as ee,Vn as g,W,Wr as te,Xr as ne,Yn as re,Zr as ie,at as v,b,dn,dt,ei as y,en,ft as ce,gn as le,hn as ue,hr as de,it as x,ni,nt,qn as tt,qr as rt,qt as it,sn,ti as S,tn,un,ur,vt as C,wr as w,wt as lt,y as ut,yn as T,yr as oe}from"./shared.js";import{a as se,c as ot,i as nn,l as rn,n as an,o as on,r as at,s as cn,t as ln,u as st}from"./Versions.js";import{A as ae,B as er,D,E as m,F,I as tr,J as nr,L,M,P,S as rr,T as ir,W as ar,Z as or,_,a as N,b as j,c as sr,ct,d,f,g as lr,i as R,j as cr,k,l as z,lt as I,r as V,s as dr,t as ei,u as ti,ut as H,w as et,x as ri,z as ii}from"./words.js";import{a as h,i as ai,n as oi,r as si,t as u}from"./Link.js";import{t as G}from"./Loaded.js";import{t as K}from"./Notice.js";import{t as q}from"./Sheet.js";import{n as ci,r as li,t as ui}from"./EntryForm.js";import{a as di,i as ea,n as J,o as ta,r as na,t as ra}from"./Prose.js";import{n as Y,t as X}from"./Advice.js";import{n as ia}from"./Copy.js";import{c as aa,l as oa,m as sa,n as ca}from"./Fields.js";import{n as la,t as ua}from"./catalog.js";import{n as da}from"./progress.js";import{t as eo}from"./NewEntry.js";var to=[{name:`import`,title:`page.import`,load:()=>l(()=>import(`./import-ImportPage.js`),__vite__mapDeps([0,1,2,3,4,5,6,7,8,9]),import.meta.url)},{name:`audit`,title:`page.audit`,load:()=>l(()=>import(`./audit-AuditPage.js`),__vite__mapDeps([10,1,2,3,7,4,5,11,12,13,14,15,16,17,18]),import.meta.url)},{name:`privacy`,title:`page.privacy`,load:()=>l(()=>import(`./privacy-PrivacyPage.js`),__vite__mapDeps([19,1,2,3,5,20,21,22,23,24,4,25,11,7,12,13,14,15,16,17,26]),import.meta.url)}]
,no=Y(()=>l(()=>import(`./accounts-Account.js`),__vite__mapDeps([27,1,2,3,28,16,29]),import.meta.url))
,ro=Y(()=>l(()=>import(`./accounts-Invite.js`),__vite__mapDeps([30,31,1,2,3,28,16]),import.meta.url))
;function io({agent:e}){return T(S,{children:[T(no,{agent:e}),!m.value&&T(ao,{agents:[e]}),T(oo,{agent:e})]})}
function ao({agents:e,onDone:t}){let n=p(!1)
,r=p(null)
,{busy:i,error:a,run:o}=x(N)
,c={count:e.length,name:e[0]??``}
,l=async()=>{let t={"If-Match":String(_.peek()),"Idempotency-Key":de()}
,n=await cr(re(`POST /v1/admin/config/password-resets`,{header:t,body:{agents:e},timeoutMs:lr}))
;r.value=n.passwords,ae(n.version)
}
,A=()=>{r.value&&t?.(),n.value=!1,r.value=null
}
,[O,B]=r.value??[]
;return T(S,{children:[T(C,{small:!0,onClick:()=>n.value=!0,children:H(`agent.reset`,c)}),n.value&&T(ce,{title:H(`agent.reset`,c),action:r.value?void 0:H(`agent.resetNow`),disabled:i.value,error:a.value,onSubmit:()=>void o(l),onClose:A,children:[T(`p`,{role:`status`,children:H(r.value?`agent.resetDone`:`agent.resetExplain`,c)}),O&&!B&&T(ia,{text:O.password,label:H(`agent.temporary`)}),B&&T(C,{icon:s,onClick:()=>function(e){let t=e.map(({name:e,password:t})=>`${e.replace(/^[+@-]/,`'$&`)},${t}\r
`)
,n=URL.createObjectURL(new Blob([`name,password\r
`,...t],{type:`text/csv`}))
;Object.assign(document.createElement(`a`),{href:n,download:`passwords.csv`}).click(),setTimeout(()=>URL.revokeObjectURL(n),6e4)
}(r.value??[]),children:H(`agent.download`)})]})]})}
function oo({agent:e}){let t=p(`closed`)
,{busy:n,error:r,run:i}=x(N)
,a=async()=>{await re(`POST /v1/admin/agents/{agent}/sign-out`,{path:{agent:e}}),t.value=`done`
}
;return T(S,{children:[T(C,{small:!0,onClick:()=>t.value=`asking`,children:H(`agent.signOut`)}),t.value!==`closed`&&T(ce,{title:H(`agent.signOut`),action:t.value===`asking`?H(`agent.signOutNow`):void 0,disabled:n.value,error:r.value,onSubmit:()=>void i(a),onClose:()=>t.value=`closed`,children:T(`p`,{role:`status`,children:H(t.value===`asking`?`agent.signOutExplain`:`agent.signOutDone`,{name:e})})})]})}
var so=Y(()=>l(()=>import(`./review-Review.js`),__vite__mapDeps([32,1,2,33]),import.meta.url))
,Z=new nt(async()=>(await g(`GET /v1/admin/integrations`,{})).integrations)
,co=te(()=>Z.data.value?.filter(({status:e})=>e===`failing`).length??0)
;function lo(){return T(q,{title:H(`page.integrations`),children:T(G,{resource:Z,children:e=>e.length===0?T(`p`,{children:H(`health.none`)}):e.map(e=>{let{kind:t,name:n}=e
;return T(`div`,{class:`admin-status admin-rows`,children:[T(`h2`,{children:T(u,{to:D(t)?{section:t}:{section:t,name:n},children:R({section:t,name:n===t?``:n})})}),T(es,{integration:e})]},`${t} ${n}`)})})})}
function uo({section:e,name:t}){let n=(Z.data.value??[]).filter(n=>n.kind===e&&(!t||n.name===t))
;return n.length===0?null:T(`section`,{class:`admin-status admin-rows`,"aria-label":H(`health.title`),children:[n.map(t=>T(es,{integration:t,isNamed:e===`push`},t.name)),e===`channel`&&T(rs,{name:t}),e===`channel`&&T(so,{name:t}),(e===`channel`||e===`webhook`)&&T(as,{name:t})]})}
function es({integration:{kind:e,name:t,status:n,nodes:r},isNamed:i}){let a=p(null)
,{busy:o,error:s,run:c}=x(N)
,l=async()=>{a.value=null,a.value=await g(`POST /v1/admin/integrations/{kind}/{name}/test`,{path:{kind:e,name:t},timeoutMs:lr}),Z.load()
}
;return T(S,{children:[T(`div`,{class:`row`,children:[T(`b`,{class:n===`failing`?`failing`:``,children:[i&&`${t}: `,H(`health.${n}`)]}),T(C,{small:!0,"aria-disabled":o.value,"aria-label":H(`health.testLabel`,{name:t}),onClick:()=>void c(l),children:H(`health.test`)})]}),r.map(t=>T(ts,{section:e,...t},t.node)),T(`div`,{role:`status`,children:o.value?H(`health.testing`):a.value&&T(ns,{section:e,...a.value})}),T(dt,{text:s.value})]})}
function ts({node:e,last_success_at:t,last_error:n,circuit_open:r,section:i}){let a=[e,r&&H(`health.open`),t&&H(`health.success`,{time:w(t)}),n&&H(`health.error`,{time:w(n.at)})]
;return T(`p`,{class:`soft`,children:[a.filter(Boolean).join(` · `),` `,n&&T(S,{children:[`(`,T(X,{section:i,text:n.detail}),`)`]})]})}
function ns({stage:e,duration_ms:t,detail:n,findings:r,section:i}){return T(K,{kind:e?`warning`:`info`,children:[e?H(`health.stage.${e}`):H(`health.passed`,{time:t}),` `,T(X,{section:i,text:n}),T(`ul`,{class:`admin-words`,children:r.map(({text:e,fix:t})=>T(`li`,{children:[T(X,{text:e}),` `,t&&T(X,{text:t})]},e))})]})}
function rs({name:e}){let t=I(()=>g(`GET /v1/channels`,{}),15e3,_.value).data.value?.channels.find(t=>t.name===e)
;return t?T(is,{...t}):null}
function is({status:e,last_received_at:t,last_bad_signature_at:n,last_error:r}){return T(S,{children:[e!==`ok`&&T(K,{kind:`warning`,children:[H(`channel.${e}`),`. `,r&&T(X,{text:r.detail}),` `,r?.fix&&T(X,{text:r.fix})]}),t&&T(`p`,{class:`soft`,children:H(`channel.received`,{time:w(t)})}),n&&T(`p`,{class:`soft`,children:H(`channel.badSignature`,{time:w(n)})})]})}
function as({name:e}){let t=p(!1)
;return T(S,{children:[T(C,{small:!0,"aria-expanded":t.value,onClick:()=>t.value=!t.value,children:H(`failed.title`)}),t.value&&T(os,{name:e})]})}
function os({name:e}){let t=v(()=>g(`GET /v1/records`,{query:{undelivered:e,limit:20}}),e)
;return t.problem.value?.status===403?T(`p`,{children:H(`failed.forbidden`)}):T(G,{resource:t,children:({records:e,cursor:t})=>T(S,{children:[e.length===0&&T(`p`,{children:H(`failed.none`)}),T(`ul`,{class:`admin-words`,children:e.map(({session:e,service:t,started:n})=>T(`li`,{children:T(`a`,{href:U({view:`all`,open:e}),children:`${w(n)} · ${t}`})},e))}),t&&e.length>0&&T(`p`,{class:`soft`,children:H(`failed.newest`,{count:e.length})})]})})}
function ss({section:e,name:t}){let n=h()
,r=O()
,i=p(``)
,a=j(`agent`)>30
,o=v(()=>la(`agent`,{q:i.peek()||(j(`agent`)>30?t:``),limit:30}),t,`${_} ${i}`)
,s=({values:t},n=`${e}s`)=>nr(t[n]).map(String)
,c=e=>s(e,`roles`).some(e=>/^(agent|bot)$/i.test(e))
,l=ua(o.data.value??[],n.entries.value)(`agent`)
,A=e===`queue`?l.filter(c):l
,B=e=>s(e).includes(t)
,E=o.data.value&&!a&&j(`sign_in`)===0&&!A.some(B)
,U=H(`members.${e}`)
;return T(`div`,{class:`admin-fields`,children:T(`div`,{class:`admin-field`,role:`group`,"aria-labelledby":r,"aria-describedby":`${r}-notes`,children:[T(`span`,{class:`name`,id:r,children:U}),T(`div`,{children:[T(`div`,{class:`control admin-rows`,children:[a&&T(aa,{label:H(`members.search`),onSearch:e=>i.value=e}),T(G,{resource:o,children:()=>T(`div`,{class:`admin-checks`,children:A.map(r=>T(oa,{checked:B(r),onToggle:()=>(r=>n.put(r,{...r.values,[`${e}s`]:sa(s(r),t)}))(r),children:[r.title,A.some(e=>e!==r&&e.title===r.title)&&` (${r.name})`]},r.name))})})]}),T(`div`,{class:`admin-notes`,id:`${r}-notes`,children:[E&&T(`p`,{class:`warning`,children:[T(le,{size:`small`}),` `,H(`members.none`)]}),T(`p`,{children:[T(J,{text:H(`members.${e}.about`),lang:document.documentElement.lang}),` `,a&&H(`members.more`,{count:30})]})]})]})]})})}
function cs(){let e=cn()
,t=v(()=>k(`service`,{limit:5,cursor:e.cursors.peek().at(-1)}),``,`${_} ${e.cursor}`)
;return T(S,{children:[T(G,{resource:t,children:({version:e,entries:t})=>t.map(({name:t,values:n})=>{let r={section:`service`,name:t,version:e,base:n}
;return T(`div`,{class:`admin-status admin-rows`,role:`group`,"aria-label":R(r),children:[T(`h2`,{dir:`auto`,children:R(r)}),T(ui,{stored:r,only:[`keep`]})]},t)})}),T(on,{pages:e,next:t.data.value?.cursor}),T(`h2`,{children:H(`retention.other`)})]})}
var ls=Y(()=>l(()=>import(`./flow-FlowEditor.js`),__vite__mapDeps([34,1,2,35,3,15,7,13,36,37,4,38,39,40,41,8,42]),import.meta.url))
,us=Y(()=>l(()=>import(`./channel-ChannelSetup.js`),__vite__mapDeps([43,1,2,7,3,4,44,35,15,13,36,45,16,46,5,37,12,47]),import.meta.url))
,ds=Y(()=>l(()=>import(`./sections-ActionTest.js`),__vite__mapDeps([48,1,2,49,50,51,21,22,23,52,3,13,4]),import.meta.url))
,ec=Y(()=>l(()=>import(`./rules-RuleEditor.js`),__vite__mapDeps([53,1,2,35,3,15,7,13,36,44,37,54,55,56,4,8,6,57,58]),import.meta.url))
,tc=Y(()=>l(()=>import(`./service-ServicePage.js`),__vite__mapDeps([59,1,2,44,3,7,35,15,13,36,12,4,37,41,38,6,8,60,61,16,62,63]),import.meta.url))
,nc=Y(()=>l(()=>import(`./teams-TeamPage.js`),__vite__mapDeps([64,1,2,44,3,7,35,15,13,36,57,12,4,65,37,6,8,63,60,66]),import.meta.url))
,rc=new Map([[`service`,tc],[`rule`,ec],[`queue`,nc]])
;function ic({section:e,name:t}){let n=h()
,r={section:e,name:t}
,i=li(r)
,a=i.data.value
,o=n.find(r)
,s=o?o.values:a?.base
,c=()=>{a&&n.put(a,void 0),t&&!a?.base&&oi({section:e})
}
,l=[`unit`,`privacy`].includes(e)&&ir.value
,A=e===`accounts`&&a?.base?.encryption_key!==void 0
,O=s&&!l&&!A&&T(S,{children:[e===`agent`&&a?.base&&T(io,{agent:t}),T(C,{small:!0,bare:!0,onClick:c,children:H(t?`entry.delete`:`entry.remove`)})]})
;return T(q,{title:t?V(o??a??r):d(e),parent:t&&T(u,{to:{section:e},children:d(e)}),actions:O,children:[!t&&T(ra,{section:e,path:[],schema:F(e)}),e===`privacy`&&T(cs,{}),T(G,{resource:i,children:e=>T(ac,{stored:e})})]})}
function ac({stored:e}){let t=h()
,{section:n,name:r}=e
,i=t.find(e)
,{base:a}=i??e
,o=i?i.values:a
,s=ci(t,e)
;if(!o)return T(sc,{stored:e});if(n===`flow`)return T(ls,{stored:e,values:o,...s});let c=T(S,{children:[n===`agent`&&e.base?.disabled===!0&&T(K,{kind:`warning`,children:H(`agent.disabled`)}),e.base&&T(uo,{section:n,name:r}),e.base&&n===`action`&&T(ds,{name:r,base:e.base}),s.errors.filter(({key:e})=>!e).map(({message:e})=>T(K,{kind:`error`,children:T(J,{text:e,section:n,name:r})},e))]})
;if(n===`channel`)return T(us,{stored:e,values:o,status:c});let l=rc.get(n)??oc
;return T(S,{children:[c,(n===`queue`||n===`unit`&&!ir.value)&&T(ss,{section:n,name:r}),T(l,{stored:e,values:o})]})}
var oc=({stored:e})=>T(ui,{stored:e,inherited:ri(e.section)})
;function sc({stored:e}){let t=h()
,n=t.find(e)!==void 0
;return e.name&&!n?T(`p`,{children:H(`entry.missing`,{name:e.name})}):T(`div`,{class:`admin-rows`,children:[T(`p`,{children:H(n?`entry.deleted`:`entry.notSetUp`)}),T(C,{onClick:()=>n?t.revert(e,[]):t.put(e,{}),children:H(n?`entry.keep`:`entry.setUp`)})]})}
var cc=[{name:`home`,Icon:e,ids:[`page:`]},{name:`chat`,Icon:r,ids:[`service`,`hours`,`push`,`service_defaults`]},{name:`channels`,Icon:en,ids:[`channel`,`mail`,`messaging`]},{name:`team`,Icon:t,ids:[`agent`,`page:import`,`accounts`,`sign_in`]},{name:`routing`,Icon:dn,ids:[`queue`,`skill`,`workbin`,`routing`]},{name:`automation`,Icon:lt,ids:[`rule`,`flow`,`bot`,`action`,`model`]},{name:`content`,Icon:un,ids:[`tag`,`link:articles`,`knowledge`,`link:responses`]},{name:`integrations`,Icon:ee,ids:[`page:integrations`,`webhook`,`mcp`,`key`,`crm_link`,`gms`]},{name:`privacy`,Icon:ue,ids:[`privacy`,`page:privacy`,`mask`,`page:audit`]},{name:`settings`,Icon:sn,ids:[`page:versions`,`unit`,`contacts`,`reports`,`storage`]}]
;function Q(){let e=function(){let e=(e,t)=>({id:`page:${e}`,title:H(t),to:e?{page:e}:{}})
;return[...(P.data.value?.[`x-order`]??[]).map(e=>({id:e,title:d(e),to:{section:e}})),...to.map(({name:t,title:n})=>e(t,n)),e(``,`page.home`),e(`versions`,`page.versions`),e(`integrations`,`page.integrations`),{id:`link:articles`,title:H(`nav.articles`),to:{},href:`${W(`responses`)}?tab=articles`},{id:`link:responses`,title:H(`nav.responses`),to:{},href:W(`responses`)}]}()
,t=cc.flatMap(({ids:e})=>e)
;return cc.map(({name:n,Icon:r,ids:i})=>{let a=n===`settings`?e.filter(({id:e})=>!t.includes(e)):[]
;return{name:n,Icon:r,places:[...i.flatMap(t=>e.filter(e=>e.id===t)),...a]}})}
function $({id:e}){let{page:t=``,section:n}=b.value
;return e===(t||!n?`page:${t}`:n)}
var lc=Y(()=>l(()=>import(`./setup-Checklist.js`),__vite__mapDeps([67,1,2,3,7,12,4,14,15,35,13,36,6,8,68,31,28,16,61,60,62,69]),import.meta.url))
;function uc(){let e=_.value
,t=v(async()=>e>1?se(e):null,String(e)).data.value
,n=!m.value&&j(`service`)>0
,r=n?da.value!==null:!m.value
,i=T(C,{small:!0,bare:!0,onClick:()=>da.value=r?null:`team`,children:H(r?`home.hide`:`home.show`)})
;return T(q,{title:H(r?`home.steps`:`page.home`),actions:n&&i,children:[t&&T(ln,{detail:t}),T(r?lc:dc,{}),t&&!r&&T(S,{children:[T(`h2`,{children:H(`home.latest`)}),T(`p`,{children:[T(u,{to:{page:`versions`,version:String(e)},children:H(`versions.number`,{version:e})}),` `,T(`span`,{class:`soft`,children:[nn(t.author),t.note].filter(Boolean).join(` · `)})]}),T(st,{changes:t.changes,count:t.change_count})]})]})}
function dc(){return T(`ul`,{class:`admin-tasks`,children:Q().map(({name:e,Icon:t,places:[n]})=>e!==`home`&&n&&T(`li`,{children:T(u,{to:n.to,children:[T(t,{size:`large`}),T(`b`,{children:H(`area.${e}`)}),T(`span`,{class:`soft`,children:H(`area.${e}.about`)})]})},e))})}
var el={flow:Y(()=>l(()=>import(`./flow-FlowTemplates.js`),__vite__mapDeps([70,1,2,37,3,7,39,40,6,8,38]),import.meta.url)),channel:Y(()=>l(()=>import(`./channel-ChannelTiles.js`),__vite__mapDeps([71,1,2,20,21,22,23,24,3,37,7,39,40,6,8,45]),import.meta.url))}
,tl=Y(()=>l(()=>import(`./teams-TeamTable.js`),__vite__mapDeps([72,1,2,37,3,7,65,66,73]),import.meta.url))
,nl=({base:e,values:t})=>H(t?e?`state.changed`:`state.new`:`state.deleted`)
;function rl({section:e}){let t=h()
,n=p(``)
,r=p(!1)
,i=p([])
,a=cn()
,o=v(()=>k(e,{q:n.peek(),cursor:a.cursors.peek().at(-1)}),e,JSON.stringify([_.value,n.value,a.cursor]))
,s=t.entries.value.filter(t=>t.section===e&&!t.base)
,{field:c}=b.value
,l=o.data.value?.total===1&&s.length===0&&!n.value&&o.data.value.entries[0]?.name
;y(()=>{c&&l&&ut({name:l})
},[c,l]);
let A=e===`agent`&&!m.value
,O=e=>{a.cursors.value=[],n.value=e
}
,B=el[e]
,E=!B||n.value!==``||j(e)>10
,U=!B&&T(C,{small:!0,icon:tn,onClick:()=>r.value=!0,children:H(`list.new`)})
;return T(q,{title:d(e),actions:T(S,{children:[U,e===`agent`&&T(ro,{primary:!0})]}),children:[T(ra,{section:e,path:[],schema:F(e)}),c&&T(K,{children:H(`list.choose`,{label:z(e,c.split(`.`))})}),E&&T(`div`,{class:`row wrap admin-search`,children:[T(aa,{label:H(`list.search`),onSearch:O}),T(`span`,{class:`soft grow`,role:`status`,children:o.data.value&&H(`list.count`,{count:o.data.value.total})}),i.value.length>0&&T(ao,{agents:i.value,onDone:()=>i.value=[]})]}),T(G,{resource:o,children:({entries:t})=>{let r=[...s.filter(({name:e})=>!t.some(t=>t.name===e)),...t]
;return r.length===0?E&&T(`p`,{children:H(n.value?`list.noMatch`:`list.empty`)}):e===`queue`?T(tl,{rows:r,nameOf:t=>T(il,{section:e,...t})}):T(al,{section:e,rows:r,selected:A?i:void 0})}}),T(on,{pages:a,next:o.data.value?.cursor}),B&&T(B,{}),r.value&&T(eo,{section:e,onClose:()=>r.value=!1})]})}
function il({section:e,name:t,values:n}){let r=h().find({section:e,name:t})
,{field:i}=b.value
;return T(S,{children:[T(u,{to:{section:e,name:t,...i&&{field:i}},children:V(r??{section:e,name:t,values:n})}),` `,n?.disabled===!0&&T(`span`,{class:`chip`,children:H(`state.disabled`)}),` `,r&&T(`span`,{class:`chip`,children:nl(r)})]})}
function al({section:e,rows:t,selected:n}){let r=h()
,i=rr(e)
,a=ca(i,ar(i,void 0)).filter(({name:t})=>!sr(e,[t]))
,o=t.map(({name:e})=>e)
,s=new Set(n?.value)
,c=o.every(e=>s.has(e))
;return T(`table`,{class:`admin-table admin-entries`,children:[T(`thead`,{children:T(`tr`,{children:[n&&T(`td`,{children:T(`input`,{type:`checkbox`,"aria-label":H(`list.selectAll`),checked:c,onChange:()=>{let e=[...s].filter(e=>!o.includes(e))
;n&&(n.value=c?e:[...e,...o])
}})}),T(`th`,{children:H(`list.name`)}),a.map(({name:t})=>T(`th`,{children:z(e,[t])},t))]})}),T(`tbody`,{children:t.map(({name:t,values:i})=>{let o=r.find({section:e,name:t})
;return T(`tr`,{children:[n&&T(`td`,{children:T(`input`,{type:`checkbox`,"aria-label":H(`list.select`,{name:t}),checked:s.has(t),onChange:()=>n.value=sa(n.value,t)})}),T(`th`,{scope:`row`,children:[T(il,{section:e,name:t,values:i}),e===`agent`&&T(`p`,{class:`soft small-text`,children:[...new Set([t,i?.email??t])].join(` · `)})]}),a.map(({name:e,schema:t})=>{let n=or(o?.values??i,e)??er(t)
;return T(`td`,{children:n===void 0?``:f(t,n)},e)})]},t)})})]})}
var ol={unit:`business units divisions departments subsidiary tenants Geschäftsbereich Einheiten Abteilung Mandant`,queue:`queues departments groups languages SLA Warteschlangen Abteilung Gruppe Sprachen`,workbin:`workbins snoozed parked`,rule:`triggers automations assign distribute round robin escalate filter Auslöser verteilen`,flow:`menu buttons workflow chatbot Menü`,action:`tools functions refund order approval Werkzeuge Erstattung Bestellung Freigabe`,agent:`people Personen users staff colleagues invite Benutzer Mitarbeiter einladen`,hours:`business working office schedule Geschäftszeiten`,service:`brands Marken website snippet embed install code Webseite einbinden`,channel:`WhatsApp Telegram SMS Twilio Facebook Messenger Instagram WeChat Apple mailbox Postfach`,"page:privacy":`erase forget remove delete customer GDPR Kunden löschen vergessen`,"service.appearance.accent":`colour theme`,"service.ask_rating":`CSAT feedback`,"service.leave_message":`offline away`,"accounts.notify":`notifications digest alerts`,"accounts.second_factor":`2FA MFA two-factor`,sign_in:`SSO single sign-on`}
;function sl({query:e}){let t=function(e){let t=E(e).trim()
,n=(...e)=>{let n=E(e.join(` `))
;return t.split(/\s+/).every(e=>n.includes(e))}
,r=({id:e,title:r,context:i})=>[E(r)===t,n(r),n(r,i,ol[e]),!0].indexOf(!0)
;return function(){let e=P.data.value??{}
,t=Q().flatMap(({name:e,places:t})=>t.map(t=>({...t,context:H(`area.${e}`),words:[t.id,ea(t.id,[]),F(t.id).description]})))
,n=di(e).filter(({section:e,path:t})=>!sr(e,t)).map(t=>{let{section:n,path:r}=t
,i=ta(e,t)
,a=[n,...r].join(`.`)
;return{id:a,title:z(n,r),to:na(t),context:[d(n),ti(n,r.slice(0,-1))].filter(Boolean).join(` › `),words:[a,ea(n,r),i.description,dr(i[`x-group`]??``),...ii(i).map(ei)]}})
;return[...t,...n]}().filter(({id:e,title:t,context:r,words:i})=>n(t,r,ol[e],...i)).sort((e,t)=>r(e)-r(t))}(e)
;return T(S,{children:[T(`p`,{class:`soft small-text`,role:`status`,children:t.length>0?H(`reference.found`,{shown:Math.min(12,t.length),count:t.length}):H(`search.none`)}),T(`ul`,{class:`admin-results`,children:t.slice(0,12).map(({id:e,title:t,context:n,to:r,href:i})=>T(`li`,{children:T(u,{to:i??r,children:[T(`span`,{children:t}),` `,T(`span`,{class:`soft small-text`,children:n})]})},e))})]})}
function cl(){let e=p(!1)
,t=p(``)
,n=ne(null)
;return ie(()=>{e.value=!1,t.value=``
},[b.value]),T(`nav`,{ref:n,class:`admin-nav ${e.value?`expanded`:``}`,"aria-label":H(`title`),onKeyDown:e=>{let r=[...n.current?.querySelectorAll(`[type=search], .admin-results a`)??[]]
,i=r.indexOf(e.target)
;if(!(i<0||e.isComposing)){if(e.key===`ArrowDown`)r[i+1]?.focus();
else if(e.key===`ArrowUp`)r[i-1]?.focus();
else if(e.key===`Enter`&&i===0)r[1]?.click();
else if(e.key===`Escape`)t.value=``,r[0]?.focus();
else return;e.preventDefault()
}},children:[T(`div`,{class:`row`,children:[T(C,{bare:!0,class:`admin-menu`,icon:it,"aria-expanded":e.value,onClick:()=>e.value=!e.value,children:H(`nav.menu`)}),T(`input`,{type:`search`,class:`field`,maxLength:100,"aria-label":H(`search.label`),placeholder:H(`search.label`),value:t.value,onInput:({currentTarget:e})=>t.value=e.value})]}),t.value.trim()?T(sl,{query:t.value}):T(ll,{}),T(oa,{checked:L.value,onToggle:()=>L.value=!L.value,children:H(`nav.technical`)})]})}
function ll(){let e=co.value
;return T(`ul`,{class:`admin-areas`,children:Q().map(({name:t,Icon:n,places:r})=>T(`li`,{class:r.some($)?`open`:``,children:[T(u,{to:r[0]?.to??{},"aria-current":r.length===1&&r.some($)?`page`:void 0,children:[T(n,{}),T(`span`,{class:`cut grow`,children:H(`area.${t}`)}),` `,t===`integrations`&&e>0&&T(`b`,{class:`failing small-text`,children:H(`health.count`,{count:e})})]}),r.length>1&&T(`ul`,{children:r.map(e=>T(ul,{place:e},e.id))})]},t))})}
function ul({place:e}){let{id:t,title:n,to:r,href:i}=e
,a=h().entries.value.some(({section:e})=>e===t)
;return T(`li`,{children:T(u,{to:i??r,"aria-current":$(e)?`page`:void 0,children:[T(`span`,{class:`cut grow`,children:n}),` `,a&&T(`span`,{class:`unseen`,children:H(`state.changed`)}),a?T(c,{size:`small`}):T(`span`,{class:`soft small-text`,children:!D(t)&&j(t)||``})]})})}
function dl(){let e=I(()=>g(`GET /v1/admin/retention`,{}),15e3,_.value).data.value
,t=(e?.rules??[]).flatMap(({pending:e,...t})=>e?[{...t,...e}]:[])
;return t.length===0&&!e?.paused?null:T(`section`,{class:`admin-banner`,"aria-label":H(`retention.title`),children:[e?.paused&&T(`p`,{children:[H(`retention.paused`),` `,T(u,{to:{page:`privacy`},children:H(`page.privacy`)})]}),t.slice(0,3).map(({kind:e,service:t,keep:n,effective_at:r})=>T(`p`,{children:[H(`retention.${e}`,{service:V({section:`service`,name:t??``}),keep:f({"x-kind":`duration`},n),time:i(r)}),` `,T(u,{to:t?{section:`service`,name:t,field:`keep`}:{section:`privacy`},children:H(`retention.review`)})]},`${e} ${t}`)),t.length>3&&T(u,{to:{page:`privacy`},children:H(`words.more`,{count:t.length-3})})]})}
var eu=new Map(to.map(({name:e,title:t,load:n})=>[e,Y(n,t)]))
,tu=Y(()=>l(()=>import(`./rules-Rules.js`),__vite__mapDeps([74,1,2,37,3,7,8,12,4,15,5,39,40,6,54,55,56,35,13,36,57,58,65]),import.meta.url))
;function nu({who:e}){let t=rt(()=>new A(e,{store:new ur(`sessionStorage`,`holdfast.admin.`),onFrame(){}}),[])
,n=rt(()=>new si(e.agent),[])
;y(()=>(t.start(),()=>t.stop()),[]),y(()=>a.value?et():void 0,[a.value]);
let r=a.value&&M.problem.value?.status!==403
;return T(ai.Provider,{value:n,children:T(o,{page:`admin`,socket:t,status:r&&T(ru,{}),children:r&&M.data.value&&P.data.value?T(iu,{}):T(`main`,{class:`admin denied`,children:T(q,{title:H(`title`),children:r?T(G,{resource:M.data.value?P:M,children:()=>null}):T(K,{kind:`error`,children:H(`notAdmin`)})})})})})}
function ru(){return M.data.value?T(`span`,{class:`cut`,children:[H(`status.version`,{version:_.value}),m.value&&` · ${H(`status.readOnly`)}`]}):null}
function iu(){let e=h()
;return y(()=>e.start(),[]),y(()=>void tr.load(),[_.value]),y(()=>void Z.load(),[_.value]),y(()=>ct(Z,15e3),[]),T(`main`,{class:`admin`,children:[T(cl,{}),T(`div`,{class:`admin-page`,children:[T(dl,{}),T(`div`,{class:`admin-work`,children:T(au,{})}),T(rn,{})]}),T(ot,{})]})}
function au(){let{page:e,version:t,section:n,name:r=``}=b.value
,i=h().generation.value
,a=eu.get(e??``)
;return a?T(a,{}):e===`integrations`?T(lo,{}):e===`versions`?t?T(an,{version:Number(t)},t):T(at,{}):!n||!F(n)[`x-kind`]?T(uc,{}):!r&&n===`rule`?T(tu,{}):!r&&!D(n)?T(rl,{section:n},n):T(ic,{section:n,name:D(n)?``:r},`${n} ${r} ${i}`)}
var ou=document.getElementById(`page`)
;await n(navigator.languages,oe),ou&&ni(T(function(){let e=tt.value
;return e?T(nu,{who:e},e.agent):T(B,{})},{}),ou);

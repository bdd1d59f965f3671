const __vite__mapDeps=(i,m=__vite__mapDeps,d=m.f||(m.f=[`./service-ServicePage.js`,`./shared.js`,`./shared.css`,`./Fields.js`,`./words.js`,`./Fold.js`,`./Link.js`,`./Fields.css`,`./EntryForm.js`,`./Loaded.js`,`./Notice.js`,`./NewEntry.js`,`./name.js`,`./catalog.js`,`./edit.js`,`./templates.js`,`./Preview.js`,`./Copy.js`,`./Preview.css`]))=>i.map(i=>d[i])
;import{C as e,Cn as t,En as n,Er as r,Et as i,Ft as a,Rt as o,S as s,Tt as c,Ur as l,Xn as u,Yr as d,ai as f,ft as p,k as m,li as h,pt as g,si as _,ui as v,vt as y}from"./shared.js";import{a as b,t as x}from"./Link.js";import{t as S}from"./Notice.js";import{n as C,r as ee,t as w}from"./EntryForm.js";import{I as T,J as te,M as E,U as ne,X as D,Z as O,_ as k,a as A,at as j,b as M,g as re,nt as ie,r as N,st as ae,t as P,x as F}from"./words.js";import{t as I}from"./Fold.js";import{n as L,r as R}from"./providers.js";import{n as z}from"./Copy.js";import{n as B,t as V}from"./Advice.js";import{i as H}from"./catalog.js";import{t as U}from"./Loaded.js";import{c as W,l as G}from"./Fields.js";var K=[`gmail`,`microsoft`,`other`]
,q=[`oauth_token_url`,`oauth_client_id`,`oauth_client_secret`,`oauth_scope`]
,J=[`smtp`,`from`,`username`,`password`,`connections`,...q]
,oe=/^https:\/\/login\.microsoftonline\.com\/([^/]*)\/oauth2\/v2\.0\/token$/
,Y={gmail:{values:{imap:`imaps://imap.gmail.com`,smtp:`smtp://smtp.gmail.com:587?tls=required`,authentication_server:`mx.google.com`},asks:[`from`,`password`]},microsoft:{values:{imap:`imaps://outlook.office365.com`,smtp:`smtp://smtp.office365.com:587?tls=required`,microsoft_authentication:!0,connections:1},asks:[`from`,`oauth_client_id`,`oauth_client_secret`]},other:{values:{},asks:[`imap`,`smtp`,`from`,`username`,`password`,`authentication_server`]}}
;function X({label:e,help:t,children:r}){let i=_()
,a={id:i,"aria-describedby":`${i}-notes`}
;return n(`div`,{class:`admin-field`,children:[n(`div`,{class:`name`,children:n(`label`,{for:i,children:e})}),n(`div`,{children:[n(`div`,{class:`control`,children:r(a)}),n(`div`,{id:`${i}-notes`,class:`admin-notes`,children:n(`p`,{class:`soft`,children:t})})]})]})}
function se({stored:e,values:t,keys:r}){let i=b()
,a=e=>Object.keys(e).every(n=>[`smtp`,`connections`].includes(n)||e[n]===t[n])
,o=K.find(e=>a(Y[e].values))??`other`
,s=(n=`other`)=>{let r=[...Object.keys(Y[o].values),...q,`oauth_refresh_token`,`password`,`authentication_server`,`microsoft_authentication`]
;i.put(e,{...r.reduce((e,t)=>j(e,t,void 0),t),...Y[n].values})
}
,c=n=>i.put(e,j(t,`oauth_token_url`,n?`https://login.microsoftonline.com/${n}/oauth2/v2.0/token`:void 0))
,{asks:l}=Y[o]
,u=e.base?[]:[...Y.other.asks,`microsoft_authentication`]
,d=n=>C(i,e).errors.some(e=>e.key===n)||n in t&&!(n in Y[o].values)
,f=r.filter(e=>!l.includes(e)&&(!u.includes(e)||d(e)))
;return n(v,{children:[n(`div`,{class:`admin-fields`,children:[n(X,{label:R(`mailbox.provider`),help:R(`mailbox.${o}.help`),children:e=>n(`select`,{...e,class:`field`,value:o,onChange:({currentTarget:e})=>s(K[e.selectedIndex]),children:K.map(e=>n(`option`,{value:e,children:R(`mailbox.${e}`)},e))})}),o===`microsoft`&&n(X,{label:R(`mailbox.tenant`),help:R(`mailbox.tenant.help`),children:e=>n(`input`,{...e,class:`field`,autocomplete:`off`,value:oe.exec(String(t.oauth_token_url))?.[1]??``,onInput:({currentTarget:e})=>c(e.value.replace(/[^\w.-]/g,``))})})]}),n(w,{stored:e,only:l}),!e.base&&M(`mail`)===0&&n(ce,{version:e.version,values:t}),e.base&&M(`mail`)>0&&n(le,{base:e.base,password:t.password}),n(w,{stored:e,only:f})]})}
function ce({version:e,values:t}){let r=b()
,i={section:`mail`,name:``,version:e}
,a=t.oauth_refresh_token?void 0:J.reduce((e,n)=>j(e,n,t[n]),{})
,o=d(a!==void 0&&ie(r.find(i)?.values,a))
;h(()=>{o.value&&r.put(i,a)
},[JSON.stringify(a)]);
let s=e=>{o.value=e,r.put(i,e?a:void 0)
}
;return a?n(`div`,{class:`admin-fields`,children:n(X,{label:R(`mailbox.share`),help:R(`mailbox.share.help`),children:e=>n(`input`,{...e,type:`checkbox`,class:`toggle`,checked:o.value,onChange:({currentTarget:e})=>s(e.checked)})})}):null}
function le({base:e,password:t}){let r=b()
,i=g(()=>E({section:`mail`,name:``}),`mail`).data.value
,a=!!(i?.base?.password&&[`from`,`username`].every(t=>i.base?.[t]===e[t]))&&!!t&&t!==e.password
,o=d(!0)
,s=f(!1)
;return h(()=>{let e=a&&o.value
;i&&(e||s.current)&&r.put(i,j(r.find(i)?.values??i.base,`password`,e?t:i.base?.password)),s.current=e
},[a,o.value,t]),a?n(`div`,{class:`admin-fields`,children:n(X,{label:R(`mailbox.samePassword`),help:R(`mailbox.samePassword.help`),children:e=>n(`input`,{...e,type:`checkbox`,class:`toggle`,checked:o.value,onChange:()=>o.value=!o.value})})}):null}
var ue=[`api_url`,`media_hosts`,`paid`,`upstream`,`share`,`template`]
;function de({stored:e,values:t,provider:r}){let i=b().find({section:`messaging`,name:``})
,a=b().find({section:`service`,name:String(t.service)})
,o=e=>e!==`kind`&&(r!==`email`||e in t||!ue.includes(e))
,s=ne(F(`channel`),t).map(({name:e})=>e)
;return n(v,{children:[r&&n(I,{title:`${P(r)}: ${R(`guide`)}`,reveal:!e.base,children:n(`ol`,{class:`channel-guide`,children:R(`${r}.guide`).split(`
`).map(e=>n(`li`,{children:e},e))})}),i&&!i.base&&n(w,{stored:i,only:[`public_url`]}),r===`email`&&!T.value?n(se,{stored:e,values:t,keys:s.filter(o)}):n(w,{stored:e,only:T.value?void 0:s.filter(o)}),a&&!a.base&&n(v,{children:[n(`h2`,{children:R(`service.new`,{name:N(a)})}),n(`p`,{class:`soft`,children:R(`service.about`)}),n(w,{stored:a,only:[`queue`,`hours`,`flow`]})]})]})}
var et={whatsapp:`meta`,messenger:`meta`,instagram:`meta`,telegram:`telegram`}
,Z=(e,t=!1)=>u(`POST /v1/admin/channels/{name}/check`,{path:{name:e},body:{register:t},timeoutMs:re})
;function Q({state:e,children:r}){let i={passed:a,failed:t,pending:o}[e]
;return n(`div`,{class:`channel-check is-${e}`,children:[n(i,{}),n(`div`,{children:[n(`span`,{class:`unseen`,children:[R(e),` `]}),r]})]})}
function tt({name:e,provider:t,onEdit:r}){let{data:i,problem:a}=g(()=>Z(e),`${e} ${k.value}`)
,{busy:o,error:s,run:l}=p(A)
,[u,d]=[i.value,t&&et[t]]
,f=o.value||!u&&!a.value
,m=t=>({"aria-disabled":f,onClick:()=>f||l(async()=>i.value=await Z(e,t))})
;return n(`div`,{class:`channel-columns`,children:[n(`div`,{children:[n(`h2`,{children:R(`check`)}),n(`div`,{class:`admin-rows`,role:`status`,children:[u?.findings.map(({text:e,fix:t})=>n(Q,{state:t?`failed`:`passed`,children:[n(V,{text:e}),t&&n(`p`,{class:`soft`,children:n(V,{text:t})})]},e)),f&&n(Q,{state:`pending`,children:R(`checking`)})]}),n(y,{text:s.value||(!u&&a.value?A(a.value.details):``)}),n(`div`,{class:`row wrap`,children:[n(c,{...m(!1),children:R(`check.again`)}),u?.usable===!1&&n(c,{onClick:r,children:R(`check.edit`)})]})]}),u?.webhook&&n(`div`,{children:[n(`h2`,{children:R(`webhook`)}),d&&n(`div`,{class:`admin-rows`,children:[n(c,{...m(!0),children:R(`register`)}),n(`p`,{class:`soft`,children:R(`register.${d}`)})]}),d!==`telegram`&&n(nt,{...u.webhook})]})]})}
function nt({url:e,verify_token:t,fields:r,instructions:i}){let a=[[R(`webhook.url`),e],[R(`webhook.token`),t],[R(`webhook.fields`),r.join(`, `)]]
;return n(v,{children:[n(`p`,{children:n(V,{text:i})}),a.map(([e,t])=>t&&n(`div`,{class:`labelled`,children:[n(`span`,{class:`soft`,children:e}),n(z,{text:t,label:e})]},e))]})}
var rt=B(()=>l(()=>import(`./service-ServicePage.js`),__vite__mapDeps([0,1,2,3,4,5,6,7,8,9,10,11,12,13,14,15,16,17,18]),import.meta.url))
,it=[`queue`,`hours`,`greeting`,`reply_target`,`answer_bot`,`flow`]
;function at({channel:e,name:t}){let r={section:`service`,name:t}
,i=b().find(r)
,a=H(`channel`)?.(`channel`).filter(n=>n.name!==e&&n.values.service===t)??[]
;return n(U,{resource:ee(r),children:e=>n(v,{children:[n(`p`,{class:`soft`,children:[R(`service.belongs`,{name:N(i??e)}),` `,a.length>0&&R(`service.shared`,{channels:a.map(({title:e})=>e).join(`, `)}),` `,n(x,{to:r,children:R(`service.open`)})]}),n(rt,{stored:e,values:i?.values??e.base??{},only:it})]})})}
var $=30
;function ot(e){let t=g(()=>Z(e.stored.name),e.stored.name)
,i=d(``)
;return n(U,{resource:t,children:({usable:t,findings:a,templates:o})=>{if(!t)return n(S,{kind:`error`,children:n(V,{text:a[0]?.text??``})});let s=o.filter(({name:e,text:t})=>m(`${e} ${r(e)} ${t}`).includes(m(i.value)))
;return n(v,{children:[n(`p`,{children:R(o.length>0?`templates.help`:`templates.none`)}),o.length>$&&n(`div`,{class:`row wrap admin-search`,children:[n(W,{label:R(`templates.search`),onSearch:e=>i.value=e}),n(`span`,{class:`soft`,role:`status`,children:R(`templates.shown`,{shown:Math.min($,s.length),count:o.length})})]}),s.slice(0,$).map(t=>n(st,{...e,template:t},t.key))]})}})}
function st({stored:e,values:t,template:a}){let o=b()
,{name:s,language:c,text:l,parameters:u,header:d}=a
,f=e=>Object.entries(te(e?.template)).find(([e,t])=>(D(t,`name`)??e)===s&&(D(t,`language`)??`en`)===c)
,[p,m]=[f(t),f(e.base)]
,h=(n,r)=>{let i=j(t.template,n,r)
;o.put(e,j(t,`template`,O(i)?void 0:i))
}
,g=()=>{let e=m?.[0]??a.key
;for(let n=2
;D(t.template,e);n+=1)e=`${a.key}-${n}`;
h(e,m?.[1]??{name:s,language:c,text:l,...u.length>0&&{parameters:u},...d&&{header:d}})
}
;return n(`div`,{class:`channel-template`,children:[n(G,{checked:p!==void 0,onToggle:()=>p?h(p[0],void 0):g(),children:[n(`b`,{children:r(s)}),` (`,c.replace(`_`,`-`),`)`]}),n(`p`,{class:`soft`,dir:`auto`,children:l.replace(/\{\{(\d+)\}\}/g,(e,t)=>R(`templates.value`,{number:t}))}),p&&d&&n(i,{label:R(`templates.header`),type:`url`,value:String(D(p[1],`header_url`)??``),onInput:({currentTarget:e})=>h(p[0],j(p[1],`header_url`,e.value||void 0))})]})}
var ct=1e3
,lt=600
;function ut(e){let t=d(0)
;return n(v,{children:[n(dt,{...e},t.value),n(c,{onClick:()=>t.value+=1,children:R(`test.again`)})]})}
function dt({name:e,isEmail:t}){let r=f({})
,i=d(0)
,a=g(async()=>{let t=await u(`POST /v1/admin/channels/{name}/test`,{path:{name:e},body:r.current})
;return r.current={phrase:t.phrase,since:t.since},i.value+=1,t},e)
,o=i.value>lt
,s=!!a.data.value?.problem&&!a.problem.value&&!o
;return h(()=>s?ae(a,ct):void 0,[s]),n(U,{resource:a,children:e=>n(v,{children:[n(`h2`,{children:R(t?`test.email`:`test.send`)}),n(`div`,{class:`channel-phrase`,children:n(z,{text:e.phrase,label:R(`step.test`)})}),n(`p`,{class:`soft`,children:R(`test.help`)}),n(en,{isEmail:t,...e,failed:e.failed||o})]})})}
function en({session:e,sent:t,delivered:r,failed:i,problem:a,isEmail:o}){let s=n(`p`,{class:`soft`,children:[n(V,{text:a?.fix??``}),` `,o&&!e&&R(`test.emailHint`)]})
;return n(v,{children:[n(`div`,{class:`admin-rows`,role:`status`,children:[e&&n(Q,{state:`passed`,children:R(`test.received`)}),t&&n(Q,{state:`passed`,children:R(`test.sent`)}),r&&n(Q,{state:`passed`,children:R(`test.delivered`)}),a&&!i&&n(Q,{state:`pending`,children:R(t?`test.delivering`:e?`test.sending`:`test.waiting`)}),a&&i&&n(Q,{state:`failed`,children:[n(V,{text:a.text}),s]}),!a&&n(S,{children:[n(`b`,{children:R(`test.passed`)}),` `,!r&&R(`test.noReceipts`)]})]}),a&&!i&&n(`details`,{children:[n(`summary`,{children:R(`test.stuck`)}),s]})]})}
var tn=[`account`,`connect`,`templates`,`test`,`service`]
;function nn({stored:t,values:r,status:i}){let a=b().find(t)!==void 0
,o=f(null)
,[l,u]=[L(r.kind),!t.base]
,d=tn.filter(e=>e!==`templates`||l===`whatsapp`)
,p=!u&&d.find(t=>t===e.value.step)||`account`
,m=d[d.indexOf(p)+1]
;h(()=>{u&&s({step:`connect`})
},[u,e.value.step]);
let g=e=>{s({step:e},{step:!0}),o.current?.focus()
}
;return n(v,{children:[n(`ol`,{class:`channel-steps`,"aria-label":R(`steps`),children:d.map((e,t)=>n(`li`,{children:n(`button`,{type:`button`,"aria-current":e===p&&`step`,disabled:u&&t>0,onClick:()=>g(e),children:[n(`span`,{"aria-hidden":`true`,children:t+1}),R(`step.${e}`)]})},e))}),n(`section`,{class:`channel-step`,"aria-label":R(`step.${p}`),tabIndex:-1,ref:o,children:[p===`account`&&i,p===`account`&&n(de,{stored:t,values:r,provider:l}),a&&(p===`connect`||p===`test`)&&n(S,{children:R(`unapplied`)}),p===`connect`&&n(tt,{name:t.name,provider:l,onEdit:()=>g(`account`)}),p===`templates`&&n(ot,{stored:t,values:r}),p===`test`&&n(ut,{name:t.name,isEmail:l===`email`}),p===`service`&&n(at,{channel:t.name,name:String(r.service)}),u?n(`p`,{class:`soft`,children:R(`applyFirst`)}):m&&n(c,{primary:!a,onClick:()=>g(m),children:R(`next`,{step:R(`step.${m}`)})})]})]})}
export{nn as default};
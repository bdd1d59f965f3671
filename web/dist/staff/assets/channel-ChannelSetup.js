import{$n as e,Ir as t,Lr as n,Mr as r,Pr as i,S as a,Sr as o,St as s,X as c,Z as l,b as u,kn as d,ln as f,lt as p,nt as m,on as h,ut as g,y as _,yt as v}from"./shared.js";import{a as y}from"./Link.js";import{t as b}from"./Notice.js";import{n as x,t as S}from"./EntryForm.js";import{I as C,J as w,U as T,X as E,Z as D,_ as O,a as k,at as A,b as j,g as M,nt as ee,r as te,st as ne,t as re,x as N}from"./words.js";import{t as P}from"./Fold.js";import{n as F,r as I}from"./providers.js";import{n as L}from"./Copy.js";import{t as R}from"./Advice.js";import{c as z,s as B}from"./Fields.js";import{t as V}from"./Loaded.js";var H=[`gmail`,`microsoft`,`other`]
,U=[`oauth_token_url`,`oauth_client_id`,`oauth_client_secret`,`oauth_scope`]
,W=[`smtp`,`from`,`username`,`password`,`connections`,...U]
,G=/^https:\/\/login\.microsoftonline\.com\/([^/]*)\/oauth2\/v2\.0\/token$/
,K={gmail:{values:{imap:`imaps://imap.gmail.com`,smtp:`smtp://smtp.gmail.com:587?tls=required`,authentication_server:`mx.google.com`},asks:[`from`,`password`]},microsoft:{values:{imap:`imaps://outlook.office365.com`,smtp:`smtp://smtp.office365.com:587?tls=required`,microsoft_authentication:!0,connections:1},asks:[`from`,`oauth_client_id`,`oauth_client_secret`]},other:{values:{},asks:[`imap`,`smtp`,`from`,`username`,`password`,`authentication_server`]}}
;function q({label:e,help:t,children:n}){let r=i()
,a={id:r,"aria-describedby":`${r}-notes`}
;return f(`div`,{class:`admin-field`,children:[f(`div`,{class:`name`,children:f(`label`,{for:r,children:e})}),f(`div`,{children:[f(`div`,{class:`control`,children:n(a)}),f(`div`,{id:`${r}-notes`,class:`admin-notes`,children:f(`p`,{class:`soft`,children:t})})]})]})}
function J({stored:e,values:t,keys:r}){let i=y()
,a=e=>Object.keys(e).every(n=>[`smtp`,`connections`].includes(n)||e[n]===t[n])
,o=H.find(e=>a(K[e].values))??`other`
,s=(n=`other`)=>{let r=[...Object.keys(K[o].values),...U,`oauth_refresh_token`,`password`,`authentication_server`,`microsoft_authentication`]
;i.put(e,{...r.reduce((e,t)=>A(e,t,void 0),t),...K[n].values})
}
,c=n=>i.put(e,A(t,`oauth_token_url`,n?`https://login.microsoftonline.com/${n}/oauth2/v2.0/token`:void 0))
,{asks:l}=K[o]
,u=e.base?[]:[...K.other.asks,`microsoft_authentication`]
,d=n=>x(i,e).errors.some(e=>e.key===n)||n in t&&!(n in K[o].values)
,p=r.filter(e=>!l.includes(e)&&(!u.includes(e)||d(e)))
;return f(n,{children:[f(`div`,{class:`admin-fields`,children:[f(q,{label:I(`mailbox.provider`),help:I(`mailbox.${o}.help`),children:e=>f(`select`,{...e,class:`field`,value:o,onChange:({currentTarget:e})=>s(H[e.selectedIndex]),children:H.map(e=>f(`option`,{value:e,children:I(`mailbox.${e}`)},e))})}),o===`microsoft`&&f(q,{label:I(`mailbox.tenant`),help:I(`mailbox.tenant.help`),children:e=>f(`input`,{...e,class:`field`,autocomplete:`off`,value:G.exec(String(t.oauth_token_url))?.[1]??``,onInput:({currentTarget:e})=>c(e.value.replace(/[^\w.-]/g,``))})})]}),f(S,{stored:e,only:l}),!e.base&&j(`mail`)===0&&f(ie,{version:e.version,values:t}),f(S,{stored:e,only:p})]})}
function ie({version:e,values:n}){let r=y()
,i={section:`mail`,name:``,version:e}
,a=n.oauth_refresh_token?void 0:W.reduce((e,t)=>A(e,t,n[t]),{})
,s=o(a!==void 0&&ee(r.find(i)?.values,a))
;t(()=>{s.value&&r.put(i,a)
},[JSON.stringify(a)]);
let c=e=>{s.value=e,r.put(i,e?a:void 0)
}
;return a?f(`div`,{class:`admin-fields`,children:f(q,{label:I(`mailbox.share`),help:I(`mailbox.share.help`),children:e=>f(`input`,{...e,type:`checkbox`,class:`toggle`,checked:s.value,onChange:({currentTarget:e})=>c(e.checked)})})}):null}
var Y=[`api_url`,`media_hosts`,`paid`,`upstream`,`share`,`template`]
;function ae({stored:e,values:t,provider:r}){let i=y().find({section:`messaging`,name:``})
,a=y().find({section:`service`,name:String(t.service)})
,o=e=>e!==`kind`&&(r!==`email`||e in t||!Y.includes(e))
,s=T(N(`channel`),t).map(({name:e})=>e)
;return f(n,{children:[r&&f(P,{title:`${re(r)}: ${I(`guide`)}`,reveal:!e.base,children:f(`ol`,{class:`channel-guide`,children:I(`${r}.guide`).split(`
`).map(e=>f(`li`,{children:e},e))})}),i&&!i.base&&f(S,{stored:i,only:[`public_url`]}),r===`email`&&!C.value?f(J,{stored:e,values:t,keys:s.filter(o)}):f(S,{stored:e,only:C.value?void 0:s.filter(o)}),a&&!a.base&&f(n,{children:[f(`h2`,{children:I(`service.new`,{name:te(a)})}),f(`p`,{class:`soft`,children:I(`service.about`)}),f(S,{stored:a,only:[`queue`,`hours`,`flow`]})]})]})}
var oe={whatsapp:`meta`,messenger:`meta`,instagram:`meta`,telegram:`telegram`}
,X=(e,t=!1)=>d(`POST /v1/admin/channels/{name}/check`,{path:{name:e},body:{register:t},timeoutMs:M})
;function Z({state:e,children:t}){let n={passed:v,failed:h,pending:s}[e]
;return f(`div`,{class:`channel-check is-${e}`,children:[f(n,{}),f(`div`,{children:[f(`span`,{class:`unseen`,children:[I(e),` `]}),t]})]})}
function se({name:e,provider:t,onEdit:n}){let{data:r,problem:i}=l(()=>X(e),`${e} ${O.value}`)
,{busy:a,error:o,run:s}=c(k)
,[u,d]=[r.value,t&&oe[t]]
,h=a.value||!u&&!i.value
,g=t=>({"aria-disabled":h,onClick:()=>h||s(async()=>r.value=await X(e,t))})
;return f(`div`,{class:`channel-columns`,children:[f(`div`,{children:[f(`h2`,{children:I(`check`)}),f(`div`,{class:`admin-rows`,role:`status`,children:[u?.findings.map(({text:e,fix:t})=>f(Z,{state:t?`failed`:`passed`,children:[f(R,{text:e}),t&&f(`p`,{class:`soft`,children:f(R,{text:t})})]},e)),h&&f(Z,{state:`pending`,children:I(`checking`)})]}),f(m,{text:o.value||(!u&&i.value?k(i.value.details):``)}),f(`div`,{class:`row wrap`,children:[f(p,{...g(!1),children:I(`check.again`)}),u?.usable===!1&&f(p,{onClick:n,children:I(`check.edit`)})]})]}),u?.webhook&&f(`div`,{children:[f(`h2`,{children:I(`webhook`)}),d&&f(`div`,{class:`admin-rows`,children:[f(p,{...g(!0),children:I(`register`)}),f(`p`,{class:`soft`,children:I(`register.${d}`)})]}),d!==`telegram`&&f(Q,{...u.webhook})]})]})}
function Q({url:e,verify_token:t,fields:r,instructions:i}){let a=[[I(`webhook.url`),e],[I(`webhook.token`),t],[I(`webhook.fields`),r.join(`, `)]]
;return f(n,{children:[f(`p`,{children:f(R,{text:i})}),a.map(([e,t])=>t&&f(`div`,{class:`labelled`,children:[f(`span`,{class:`soft`,children:e}),f(L,{text:t,label:e})]},e))]})}
var $=30
;function ce(t){let r=l(()=>X(t.stored.name),t.stored.name)
,i=o(``)
;return f(V,{resource:r,children:({usable:r,findings:o,templates:s})=>{if(!r)return f(b,{kind:`error`,children:f(R,{text:o[0]?.text??``})});let c=s.filter(({name:t,text:n})=>a(`${t} ${e(t)} ${n}`).includes(a(i.value)))
;return f(n,{children:[f(`p`,{children:I(s.length>0?`templates.help`:`templates.none`)}),s.length>$&&f(`div`,{class:`row wrap admin-search`,children:[f(B,{label:I(`templates.search`),onSearch:e=>i.value=e}),f(`span`,{class:`soft`,role:`status`,children:I(`templates.shown`,{shown:Math.min($,c.length),count:s.length})})]}),c.slice(0,$).map(e=>f(le,{...t,template:e},e.key))]})}})}
function le({stored:t,values:n,template:r}){let i=y()
,{name:a,language:o,text:s,parameters:c,header:l}=r
,u=e=>Object.entries(w(e?.template)).find(([e,t])=>(E(t,`name`)??e)===a&&(E(t,`language`)??`en`)===o)
,[d,p]=[u(n),u(t.base)]
,m=(e,r)=>{let a=A(n.template,e,r)
;i.put(t,A(n,`template`,D(a)?void 0:a))
}
,h=()=>{let e=p?.[0]??r.key
;for(let t=2
;E(n.template,e);t+=1)e=`${r.key}-${t}`;
m(e,p?.[1]??{name:a,language:o,text:s,...c.length>0&&{parameters:c},...l&&{header:l}})
}
;return f(`div`,{class:`channel-template`,children:[f(z,{checked:d!==void 0,onToggle:()=>d?m(d[0],void 0):h(),children:[f(`b`,{children:e(a)}),` (`,o.replace(`_`,`-`),`)`]}),f(`p`,{class:`soft`,dir:`auto`,children:s.replace(/\{\{(\d+)\}\}/g,(e,t)=>I(`templates.value`,{number:t}))}),d&&l&&f(g,{label:I(`templates.header`),type:`url`,value:String(E(d[1],`header_url`)??``),onInput:({currentTarget:e})=>m(d[0],A(d[1],`header_url`,e.value||void 0))})]})}
var ue=1e3
,de=600
;function et(e){let t=o(0)
;return f(n,{children:[f(tt,{...e},t.value),f(p,{onClick:()=>t.value+=1,children:I(`test.again`)})]})}
function tt({name:e,isEmail:i}){let a=r({})
,s=o(0)
,c=l(async()=>{let t=await d(`POST /v1/admin/channels/{name}/test`,{path:{name:e},body:a.current})
;return a.current={phrase:t.phrase,since:t.since},s.value+=1,t},e)
,u=s.value>de
,p=!!c.data.value?.problem&&!c.problem.value&&!u
;return t(()=>p?ne(c,ue):void 0,[p]),f(V,{resource:c,children:e=>f(n,{children:[f(`h2`,{children:I(i?`test.email`:`test.send`)}),f(`div`,{class:`channel-phrase`,children:f(L,{text:e.phrase,label:I(`step.test`)})}),f(`p`,{class:`soft`,children:I(`test.help`)}),f(nt,{isEmail:i,...e,failed:e.failed||u})]})})}
function nt({session:e,sent:t,delivered:r,failed:i,problem:a,isEmail:o}){let s=f(`p`,{class:`soft`,children:[f(R,{text:a?.fix??``}),` `,o&&!e&&I(`test.emailHint`)]})
;return f(n,{children:[f(`div`,{class:`admin-rows`,role:`status`,children:[e&&f(Z,{state:`passed`,children:I(`test.received`)}),t&&f(Z,{state:`passed`,children:I(`test.sent`)}),r&&f(Z,{state:`passed`,children:I(`test.delivered`)}),a&&!i&&f(Z,{state:`pending`,children:I(t?`test.delivering`:e?`test.sending`:`test.waiting`)}),a&&i&&f(Z,{state:`failed`,children:[f(R,{text:a.text}),s]}),!a&&f(b,{children:[f(`b`,{children:I(`test.passed`)}),` `,!r&&I(`test.noReceipts`)]})]}),a&&!i&&f(`details`,{children:[f(`summary`,{children:I(`test.stuck`)}),s]})]})}
var rt=[`account`,`connect`,`templates`,`test`]
;function it({stored:e,values:i,status:a}){let o=y().find(e)!==void 0
,s=r(null)
,[c,l]=[F(i.kind),!e.base]
,d=rt.filter(e=>e!==`templates`||c===`whatsapp`)
,m=!l&&d.find(e=>e===u.value.step)||`account`
,h=d[d.indexOf(m)+1]
;t(()=>{l&&_({step:`connect`})
},[l,u.value.step]);
let g=e=>{_({step:e},{step:!0}),s.current?.focus()
}
;return f(n,{children:[f(`ol`,{class:`channel-steps`,"aria-label":I(`steps`),children:d.map((e,t)=>f(`li`,{children:f(`button`,{type:`button`,"aria-current":e===m&&`step`,disabled:l&&t>0,onClick:()=>g(e),children:[f(`span`,{"aria-hidden":`true`,children:t+1}),I(`step.${e}`)]})},e))}),f(`section`,{class:`channel-step`,"aria-label":I(`step.${m}`),tabIndex:-1,ref:s,children:[m===`account`&&a,m===`account`&&f(ae,{stored:e,values:i,provider:c}),o&&(m===`connect`||m===`test`)&&f(b,{children:I(`unapplied`)}),m===`connect`&&f(se,{name:e.name,provider:c,onEdit:()=>g(`account`)}),m===`templates`&&f(ce,{stored:e,values:i}),m===`test`&&f(et,{name:e.name,isEmail:c===`email`}),l?f(`p`,{class:`soft`,children:I(`applyFirst`)}):h&&f(p,{primary:!o,onClick:()=>g(h),children:I(`next`,{step:I(`step.${h}`)})})]})]})}
export{it as default};
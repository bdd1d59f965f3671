import{$r as e,Ar as t,Br as n,Bt as r,C as i,Cn as a,En as o,Fr as s,Kt as c,Qr as l,Tt as u,Ur as d,Xr as f,cn as p,ei as m,ft as h,ii as g,oi as _,pt as v,qt as y,ri as b,si as x,ti as S,vt as C,xn as w,zt as T}from"./shared.js";import{$ as E,B as D,D as O,G as k,H as A,I as j,J as M,K as N,O as ee,Q as te,R as P,U as ne,X as F,Z as I,_ as re,a as ie,at as L,c as ae,d as oe,et as se,f as ce,h as le,l as ue,lt as R,m as de,nt as z,o as et,p as tt,q as B,r as nt,s as V,t as rt,z as H}from"./words.js";import{n as it,r as at,t as ot}from"./Fold.js";import{a as st,t as ct}from"./Link.js";var U=_({section:``,isNew:!1,errors:[],warnings:[]})
;function W(e,t,n){let r=t.join(`.`)
;return e.filter(({key:e=``})=>{let t=e===`password`&&r===`password_hash`?r:e.replaceAll(`"`,``)
;return t===r||n&&t.startsWith(`${r}.`)})}
var G=(e,t)=>e.includes(t)?e.filter(e=>e!==t):[...e,t]
;function K({schema:e,base:t,onChange:n},r){let i=H(e)
;z(r,B(t??i))?n(t):n(r.length===0&&i===void 0?void 0:r)
}
function q({checked:e,onToggle:t,children:n}){return o(`label`,{class:`admin-check`,children:[o(`input`,{type:`checkbox`,checked:e,onChange:t}),o(`span`,{dir:`auto`,children:n})]})}
function J({label:e,onRemove:t}){return o(u,{bare:!0,small:!0,icon:T,iconLabel:R(`form.removeLabel`,{label:e}),onClick:({currentTarget:e})=>{let n=e.closest(`.admin-field`)
;t(),requestAnimationFrame(()=>{document.activeElement===document.body&&[...n?.querySelectorAll(`input, button, select`)??[]].pop()?.focus()
})
}})}
function lt(e){let{schema:t,path:n,value:r}=e
,i=B(r??H(t)).map(e=>String(e).trim().toLowerCase())
,a=e=>n[0]===`identify`&&i.includes(e)?` (${i.indexOf(e)+1})`:``
;return o(`div`,{class:`admin-checks`,children:P(D(t)).map(t=>o(q,{checked:i.includes(t),onToggle:()=>K(e,G(i,t)),children:rt(t)+a(t)},t))})}
function ut(e){let{schema:t,path:n,value:r,label:i}=e
,a=B(r??H(t))
,s=d(a)
,c=e=>e.filter(e=>e!==``)
,l=z(c(s.value),a)?s.value:a
,u=t=>{s.value=t,K(e,c(t))
}
;return o(`div`,{class:`admin-rows`,children:(l.at(-1)===``?l:[...l,``]).map((e,r)=>o(`div`,{class:`row`,children:[o(Q,{schema:D(t),path:[...n,String(r+1)],value:e,base:void 0,label:i,required:!1,input:{"aria-label":R(`form.item`,{label:i,number:r+1})},onChange:e=>u(l.toSpliced(r,1,e??``))}),e!==``&&o(J,{label:String(e),onRemove:()=>u(l.toSpliced(r,1))})]},r))})}
function dt({schema:e,path:t,value:n,base:r,label:i,onChange:a}){let s=D(e)
,c=s[`x-kind`]===`table`
,l=d(``)
,f=l.value.trim()
,m=(e,t)=>{let i=L(n,e,t)
;a(I(i)&&!z(r,{})?void 0:i)
}
,h=f!==``&&F(n,f)===void 0
,g=()=>{h&&(m(f,c?{}:``),l.value=``)
}
;return o(`div`,{class:`admin-rows`,children:[Object.entries(M(n)).map(([e,n])=>{let i={schema:s,path:[...t,e],value:n,base:F(r,e)}
;return c?o(Y,{title:e,onRemove:()=>m(e,void 0),children:o($,{...i,onChange:t=>m(e,t)})},e):o(`div`,{class:`row`,children:[o(`span`,{class:`map-key`,dir:`auto`,children:e}),o(Q,{...i,label:e,required:!0,input:{"aria-label":e},onChange:t=>m(e,t??``)}),o(J,{label:e,onRemove:()=>m(e,void 0)})]},e)}),o(`div`,{class:`row`,children:[o(`input`,{class:`field`,dir:`auto`,"aria-label":R(`form.newName`,{label:i}),value:l.value,onInput:({currentTarget:e})=>l.value=e.value,onKeyDown:({key:e})=>e===`Enter`&&g()}),o(u,{icon:p,"aria-label":R(`form.addTo`,{label:i}),onClick:g,children:R(`form.add`)})]})]})}
function en(e){let{schema:t,path:n,value:r,base:i,label:a}=e
,s=B(r)
,c=e=>s.toSpliced(e-1,2,...s.slice(e-1,e+1).reverse())
;return o(`div`,{class:`admin-rows`,children:[s.map((r,l)=>o(Y,{title:R(`form.item`,{label:a,number:l+1}),onRemove:()=>K(e,s.toSpliced(l,1)),onMoveUp:l>0?()=>K(e,c(l)):void 0,children:o($,{schema:D(t),path:[...n,String(l+1)],value:r,base:B(i)[l],onChange:t=>K(e,s.with(l,t))})},l)),s.length<(t.maxItems??1/0)&&o(u,{icon:p,"aria-label":R(`form.addTo`,{label:a}),onClick:()=>K(e,[...s,{}]),children:R(`form.add`)})]})}
function Y({title:e,onRemove:t,onMoveUp:n,children:r}){return o(`div`,{class:`admin-item`,role:`group`,"aria-label":e,children:[o(`div`,{class:`row`,children:[o(`b`,{class:`grow cut`,dir:`auto`,children:e}),n&&o(u,{bare:!0,small:!0,icon:w,iconLabel:R(`form.moveUp`,{label:e}),onClick:n}),o(J,{label:e,onRemove:t})]}),r]})}
function tn({schema:e,path:n,value:r,label:i,input:a,onChange:c}){let l=se(r)?r:L({},``,r)
,u=d([])
,f=[...new Set([...u.value,...Object.keys(l)])].filter(Boolean).sort()
,p=(e,t)=>{let n=L(l,e,t||void 0)
;c(Object.keys(n).some(Boolean)?n:n[``])
}
,m=(e,t)=>o(`textarea`,{...t,class:`field`,rows:n.at(-1)===`label`||n.at(-1)===`headline`?1:2,dir:`auto`,value:String(F(l,e)??``),onInput:({currentTarget:t})=>{u.value=f,p(e,t.value)
}})
;return o(`div`,{class:`admin-rows`,children:[m(``,{...a,placeholder:typeof e.default==`string`?e.default:``}),f.map(e=>o(`div`,{class:`row`,children:[o(`span`,{class:`map-key`,children:t(e)}),m(e,{lang:e,"aria-label":R(`form.translation`,{label:i,language:t(e)})})]},e)),o(`select`,{class:`field fit quiet`,"aria-label":R(`form.translateLabel`,{label:i}),value:``,onChange:({currentTarget:e})=>u.value=[...f,e.value],children:[o(`option`,{value:``,children:R(`form.translate`)}),s.filter(e=>!f.includes(e)).map(e=>o(`option`,{value:e,children:t(e)},e))]})]})}
var X=[`mon`,`tue`,`wed`,`thu`,`fri`,`sat`,`sun`]
,nn=`(${X.join(`|`)})`
,rn=RegExp(`^${nn}(?:-${nn})? (\\d\\d:\\d\\d)?-(\\d\\d:\\d\\d)?$`)
;function an(e){let t=X.map(()=>[])
;for(let n
 of e){let e=rn.exec(n.trim().toLowerCase().replace(/^24\/7$/,`mon-sun 00:00-24:00`))
;if(!e)return;let[,r=``,i=r,a=``,o=``]=e
,s=X.indexOf(r)
,c=(X.indexOf(i)-s+7)%7+1
;for(let e=s
;e<s+c;e+=1)t[e%7]?.push({from:a,to:o===`24:00`?`00:00`:o})
}return t}
function on(e){let t=e.map(e=>e.map(({from:e,to:t})=>`${e}-${t===`00:00`?`24:00`:t}`))
;return t.flatMap((e,n)=>{let r=n=>t[n]?.join()===e.join()
;if(r(n-1))return[];let i=n
;for(;r(i+1);)i+=1;
return e.map(e=>`${X[n]}${i>n?`-${X[i]}`:``} ${e}`)})}
var sn={from:`09:00`,to:`17:00`}
,cn=e=>new Intl.DateTimeFormat(n.value,{weekday:`long`}).format(new Date(2024,0,1+e))
;function ln(e){let t=an(B(e.value).map(String))
,n=f(()=>t!==void 0,[])
;if(!t||!n)return o(ut,{...e});let i=t=>K(e,on(t))
;return o(`div`,{class:`admin-week`,children:[t.map((e,n)=>o(un,{name:cn(n),ranges:e,onChange:e=>i(t.with(n,e))},n)),o(`div`,{class:`row wrap`,children:[o(u,{small:!0,icon:r,onClick:()=>i(t.map((e,n)=>n<5?t[0]??[]:e)),children:R(`hours.copy`)}),o(u,{small:!0,onClick:()=>i(t.map(()=>[{from:`00:00`,to:`00:00`}])),children:R(`hours.always`)})]})]})}
function un({name:e,ranges:t,onChange:n}){let r=(r,i,a)=>o(`input`,{type:`time`,class:`field fit`,"aria-label":R(`hours.${a}`,{day:i===0?e:`${e} ${i+1}`}),value:r[a],onInput:({currentTarget:e})=>n(t.with(i,{...r,[a]:e.value}))})
,i={from:t.at(-1)?.to??``,to:``}
;return o(`div`,{class:`weekday`,children:[o(q,{checked:t.length>0,onToggle:()=>n(t.length>0?[]:[sn]),children:e}),o(`div`,{class:`admin-rows`,children:[t.length===0&&o(`span`,{class:`soft closed`,children:R(`hours.closed`)}),t.map((a,s)=>o(`div`,{class:`row wrap`,children:[r(a,s,`from`),`–`,r(a,s,`to`),s===0?o(u,{bare:!0,small:!0,icon:p,iconLabel:R(`hours.add`,{day:e}),onClick:()=>n([...t,i])}):o(J,{label:`${e} ${s+1}`,onRemove:()=>n(t.toSpliced(s,1))}),a.to&&a.to<=a.from&&o(`span`,{class:`soft small-text`,children:R(a.to===`00:00`?`hours.midnight`:`hours.nextDay`)})]},s))]})]})}
function dn(e){let t=B(e.value).map(String)
,n=d(``)
,r=()=>{n.value&&K(e,[...new Set([...t,n.value])].sort()),n.value=``
}
;return o(`div`,{class:`admin-rows`,children:[o(`ul`,{class:`admin-checks`,children:t.map(n=>o(`li`,{class:`chip`,children:[n,o(J,{label:n,onRemove:()=>K(e,t.toSpliced(t.indexOf(n),1))})]},n))}),o(`div`,{class:`row`,children:[o(`input`,{type:`date`,class:`field fit`,"aria-label":R(`hours.date`),value:n.value,onInput:({currentTarget:e})=>n.value=e.value,onKeyDown:({key:e})=>e===`Enter`&&r()}),o(u,{icon:p,"aria-label":R(`form.addTo`,{label:e.label}),onClick:r,children:R(`form.add`)})]})]})}
var er=[`tls`,`starttls`,`none`]
,tr={imap:{tls:`993`,starttls:`143`,none:`143`},smtp:{tls:`465`,starttls:`587`,none:`25`}}
;function nr(e,t){if(!t)return{host:``,port:``,encryption:e===`imap`?`tls`:`starttls`};let[,n,r,i=``,a]=/^(\w+):\/\/([^:/@?]+|\[.+\])(?::(\d+))?\/?(?:\?tls=(none|required))?$/.exec(t)??[]
;if(r&&(n!==`smtp`||a))return{host:r,port:i,encryption:n===`${e}s`?`tls`:a===`none`?`none`:`starttls`}}
function rr(e,{host:t,port:n,encryption:r}){let i=t.trim()
;if(!i||/^(\w+:\/\/|file:)/.test(i))return i||void 0;let a={tls:``,starttls:e===`smtp`?`?tls=required`:``,none:`?tls=none`}[r]
,o=n&&!/:\d+$/.test(i)?`${i}:${n}`:i
;return`${e}${r===`tls`?`s`:``}://${o}${a}`}
function ir({path:e,value:t,label:n,input:r,onChange:i}){let a=e[0]===`imap`?`imap`:`smtp`
,s=d(null)
,c=String(t??``)
;if(E(t)){let e=c.replace(/^\(hidden[^)]*\)\s*(\w+:\/\/)?/,``)
;return o(`div`,{class:`row`,children:[o(`input`,{...r,class:`field stored`,readOnly:!0,value:e||R(`secret.stored`)}),o(u,{"aria-label":R(`secret.replaceLabel`,{label:n}),onClick:()=>i(void 0),children:R(`secret.replace`)})]})}let l=nr(a,c)??{host:c,port:``,encryption:`starttls`}
,f=s.value&&s.value.value===t?s.value.server:l
,p=e=>{let t={...f,...e}
;s.value={server:t,value:rr(a,t)},i(s.value.value)
}
,m=e=>p({port:e,encryption:[`tls`,`starttls`].find(t=>tr[a][t]===e)??f.encryption})
;return o(`div`,{class:`admin-rows`,children:[o(`input`,{...r,class:`field`,autocomplete:`off`,spellcheck:!1,placeholder:`${a}.example.com`,value:f.host,onInput:({currentTarget:e})=>p({host:e.value})}),f.host!==t&&o(`div`,{class:`row wrap`,children:[o(`span`,{"aria-hidden":`true`,children:R(`mail.port`)}),o(`input`,{class:`field short`,inputMode:`numeric`,"aria-label":`${n}: ${R(`mail.port`)}`,placeholder:tr[a][f.encryption],value:f.port,onInput:({currentTarget:e})=>m(e.value.replace(/\D/g,``))}),o(`select`,{class:`field fit`,"aria-label":`${n}: ${R(`mail.encryption`)}`,value:f.encryption,onChange:({currentTarget:e})=>p({encryption:er[e.selectedIndex]??`tls`}),children:er.map(e=>o(`option`,{value:e,children:R(`mail.${e}`)},e))})]})]})}
function ar({value:e,input:t,onChange:n}){let r=new Date(String(e))
,i=new Date(r.getTime()-r.getTimezoneOffset()*6e4)
;return o(`input`,{...t,type:`datetime-local`,class:`field fit`,max:`9999-12-31T00:00`,value:i.toJSON()?.slice(0,16)??``,onInput:({currentTarget:e})=>n(new Date(e.value).toJSON()?.replace(`.000`,``))})}
function or({value:t,input:n,onChange:r}){let i=e(null)
,a=`[${R(`mail.agent`)}]`
,s=()=>r(i.current?.value.replaceAll(a,`{{ agent }}`)||void 0)
,c=()=>{i.current?.setRangeText(a,i.current.selectionStart,i.current.selectionEnd,`end`),i.current?.focus(),s()
}
;return o(`div`,{class:`admin-rows`,children:[o(`textarea`,{...n,ref:i,class:`field`,dir:`auto`,rows:4,value:String(t??``).replace(/\{\{( agent |agent)\}\}/g,a),onInput:s}),o(u,{small:!0,onClick:c,children:R(`mail.agent`)})]})}
var sr=200
;function cr({label:t,onSearch:n}){let r=e(void 0)
;return b(()=>()=>clearTimeout(r.current),[]),o(`input`,{type:`search`,class:`field`,dir:`auto`,"aria-label":t,placeholder:t,onInput:({currentTarget:{value:e}})=>{clearTimeout(r.current),r.current=setTimeout(()=>n(e.trim()),sr)
}})}
var lr=20
,ur=[1,2,3,4,5]
;function Z(e,t,n){let r=st()
,i=d(``)
,a=v(()=>ee(e,{q:i.peek(),limit:lr}),e,`${re} ${i}`)
,s=f(()=>t,[])
,{entries:c=[],built_in:u=[],total:p=0}=a.data.value??{}
,m=r.entries.value.filter(t=>t.section===e)
,h=(t,n)=>({name:t,label:nt({section:e,name:t,values:n})})
,_=l(U)
,y=t=>_.section===e&&_.name===t
,b=[...u.map(e=>h(e)),...c.map(({name:e,values:t})=>h(e,t)),...m.map(({name:e,values:t})=>h(e,t))].filter(({name:e})=>!y(e)&&!m.some(t=>t.name===e&&!t.values))
,x=new Map(b.map(e=>[e.name,e]))
,S=[...new Set([...s,...x.keys(),...t])].map(e=>x.get(e)??h(e))
,w=e=>S.some(t=>t!==e&&t.label===e.label)
,T=S.map(e=>w(e)?{...e,label:`${e.label} (${e.name})`}:e)
,E=a.data.value!==null&&T.length===0&&!i.value
;return{options:T,search:o(g,{children:[(p>lr||i.value)&&o(g,{children:[o(cr,{label:R(`reference.search`,{label:n}),onSearch:e=>i.value=e}),o(`span`,{class:`soft small-text`,role:`status`,children:R(`reference.found`,{shown:c.length,count:p})})]}),E&&o(`p`,{class:`soft`,children:[R(`reference.none`),` `,o(ct,{to:{section:e},children:oe(e)})]}),o(C,{text:a.problem.value?ie(a.problem.value.details):``})]}),isNone:E}}
function dr({schema:e,value:t,label:n,required:r,input:i,onChange:a,noneLabel:s}){let{options:c,search:l,isNone:u}=Z(e[`x-section`]??``,B(t).map(String),n)
;return o(`div`,{class:`admin-rows`,children:[o(`select`,{...i,class:`field`,value:String(t??``),onChange:({currentTarget:e})=>a(e.value||void 0),children:[o(`option`,{value:``,children:s??R(r?`form.choose`:`form.none`)}),c.map(({name:e,label:t})=>o(`option`,{value:e,children:t},e))]}),!(s&&u)&&l]})}
function ei(e){let{schema:t,value:n,label:r}=e
,i=B(n??H(t)).map(String)
,{options:a,search:s}=Z(D(t)[`x-section`]??``,i,r)
;return o(`div`,{class:`admin-rows`,children:[s,o(`div`,{class:`admin-checks`,children:a.map(({name:t,label:n})=>o(q,{checked:i.includes(t),onToggle:()=>K(e,G(i,t)),children:n},t))})]})}
function ti({value:e,base:t,label:n,onChange:r}){let{options:i,search:a}=Z(`skill`,Object.keys(M(e)),n)
,s=(n,i)=>{let a=L(e,n,i)
;r(I(a)&&!z(t,{})?void 0:a)
}
;return o(`div`,{class:`admin-rows`,children:[a,i.map(({name:t,label:n})=>{let r=F(e,t)
;return o(`div`,{class:`row skill`,children:[o(q,{checked:r!==void 0,onToggle:()=>s(t,r===void 0?1:void 0),children:n}),r!==void 0&&o(`select`,{class:`field fit`,"aria-label":R(`skill.levelOf`,{skill:n}),value:String(Number(r)),onChange:({currentTarget:e})=>s(t,Number(e.value)),children:ur.map(e=>o(`option`,{value:e,children:R(`skill.level`,{level:e})},e))})]},t)})]})}
var ni=[`created`,`message`,`queued`,`assigned`,`joined`,`left`,`closed`,`concluded`,`note`]
;function ri({schema:e,path:t,value:n,base:r,input:i,onChange:a}){let s=S()
,c=e[`x-kind`]===`integer`
,l=t[0]===`zone`?Intl.supportedValuesOf(`timeZone`):t[0]===`events`?ni:[]
,u={...i,class:`field ${c?`short`:``}`,dir:`auto`,value:String(n??``),placeholder:String(e.default??``),onInput:({currentTarget:{value:e}})=>a(c&&/^(0|-?[1-9]\d{0,14})$/.test(e)?Number(e):e||void 0)}
;return[`prompt`,`signature`,`text`].includes(t.at(-1)??``)||String(r).includes(`
`)?o(`textarea`,{rows:4,...u}):l.length===0?o(`input`,{autocomplete:`off`,...u}):o(g,{children:[o(`input`,{autocomplete:`off`,list:s,...u}),o(`datalist`,{id:s,children:l.map(e=>o(`option`,{value:e},e))})]})}
function ii({schema:e,value:t,base:n,input:r,onChange:i}){return e.default===void 0?o(`select`,{...r,class:`field`,value:t===void 0?``:String(N(t)),onChange:({currentTarget:e})=>i(e.value?N(e.value):void 0),children:[o(`option`,{value:``,children:R(`form.default`)}),o(`option`,{value:`true`,children:R(`value.yes`)}),o(`option`,{value:`false`,children:R(`value.no`)})]}):o(`input`,{...r,type:`checkbox`,class:`toggle`,checked:N(t??e.default),onChange:({currentTarget:{checked:t}})=>i(t===N(n??e.default)?n:t)})}
function ai({schema:e,value:t,base:n,required:r,input:i,onChange:a}){let s=t=>String(t??e.default??``).trim().toLowerCase()
;return o(`select`,{...i,class:`field`,value:s(t),onChange:({currentTarget:{value:e}})=>a(e===s(n)?n:e||void 0),children:[e.default===void 0&&o(`option`,{value:``,children:R(r?`form.choose`:`form.default`)}),P(e).map(e=>o(`option`,{value:e,children:rt(e)},e))]})}
function oi({schema:e,path:t,value:n,label:r,input:i,onChange:a}){let s=de(e[`x-kind`])
,c=tt(e.default,s)
,l=d(null)
,u=tt(n,s)
,f=/keep$|period$/.test(t.at(-1)??``)
,{text:p,unit:m}=l.value&&l.value.value===n?l.value:{text:String(u?.count??n??``),unit:(u??c)?.unit??s[f?0:2]}
,h=s.filter((e,t)=>e===m||j.value||t<(f?2:4))
,g=(e,t)=>{l.value={text:e,unit:t,value:le(e,t,s)},a(l.value.value)
}
;return o(`div`,{class:`row`,children:[o(`input`,{...i,class:`field short`,inputMode:`decimal`,autocomplete:`off`,value:p,placeholder:c?.unit===m?String(c.count):``,onInput:({currentTarget:e})=>g(e.value,m)}),o(`select`,{class:`field fit`,"aria-label":R(`form.unit`,{label:r}),value:m.symbol,onChange:({currentTarget:e})=>g(p,h[e.selectedIndex]??m),children:h.map(({symbol:e,name:t})=>o(`option`,{value:e,children:et(t,5).find(({type:e})=>e===`unit`)?.value},e))})]})}
function si(e){let{schema:t,value:n,base:r,onChange:i}=e
,[a=``]=P(t.anyOf?.[1])
,s=e=>String(e).trim().toLowerCase()===a
;return o(`div`,{class:`row wrap`,children:[o(oi,{...e,schema:{...t.anyOf?.[0],default:t.default},value:s(n)?void 0:n}),o(`label`,{class:`admin-check`,children:[o(`input`,{type:`checkbox`,checked:s(n),onChange:({currentTarget:{checked:e}})=>i(e?a:s(r)?void 0:r)}),rt(a)]})]})}
var ci=()=>`whsec_${btoa(String.fromCharCode(...crypto.getRandomValues(new Uint8Array(32))))}`
;function li({schema:t,path:n,value:r,base:i,label:a,required:s,input:l,onChange:f}){let p=e(null)
,h=d(!1)
,g=d(!1)
;if(m(()=>{h.value&&p.current?.querySelector(`.field`)?.focus()
},[h.value]),E(r)&&!h.value){let e=String(r).replace(/^\(hidden[^)]*\)\s*/,``)
;return o(`div`,{class:`row`,children:[o(`input`,{...l,class:`field stored`,readOnly:!0,value:e?`${e}/…`:R(`secret.stored`)}),o(u,{"aria-label":R(`secret.replaceLabel`,{label:a}),onClick:()=>h.value=!0,children:R(`secret.replace`)}),!s&&o(u,{bare:!0,"aria-label":R(`form.removeLabel`,{label:a}),onClick:()=>f(void 0),children:R(`form.remove`)})]})}let _=t.description??``
,v=/\bPEM\b|JSON key|\.p8/.test(_)
,b=v||te(r)||[`url`,`upstream`].includes(n.at(-1)??``)
,x={...l,class:`field`,spellcheck:!1,value:E(r)?``:String(r??``),placeholder:E(r)?R(`secret.unchanged`):``,onInput:({currentTarget:e})=>f(e.value||(h.value?i:void 0))}
,S=()=>{g.value=!0,f(ci())
}
;return o(`div`,{class:`row`,ref:p,children:[v?o(`textarea`,{rows:3,...x}):b||g.value?o(`input`,{autocomplete:`off`,...x}):o(`input`,{type:`password`,autocomplete:`new-password`,...x}),!b&&o(u,{bare:!0,icon:g.value?y:c,iconLabel:R(g.value?`secret.hide`:`secret.show`),onClick:()=>g.value=!g.value}),_.includes(`whsec_`)&&o(u,{onClick:S,children:R(`secret.generate`)})]})}
function ui(e){let{schema:t,value:n,base:r,label:i,input:a,onChange:s}=e
,c=B(n)
,l=B(r)
,d=c.length>0?c:[``]
;return o(`div`,{class:`admin-rows`,children:[d.map((n,o)=>x(li,{...e,key:d.length-o,schema:{...D(t),description:t.description},value:n,base:l[o-(d.length-l.length)],required:e.required&&d.length===1,label:o===0?i:R(`secret.previous`,{label:i}),input:o===0?a:{"aria-label":R(`secret.previous`,{label:i})},onChange:e=>{let t=e===void 0?d.toSpliced(o,1):d.with(o,e)
;s(t.length>1||Array.isArray(r)?t:t[0])
}})),l.length===1&&c.length===1&&o(u,{small:!0,onClick:()=>s([``,...l]),children:R(`secret.rotate`)})]})}
function di({value:e,onChange:t}){let n=st()
,{busy:r,error:i,run:a}=h(ie)
,s=e===void 0?`key.none`:E(e)?`key.stored`:`key.new`
;return o(`div`,{class:`admin-rows`,children:[o(`p`,{role:`status`,children:R(s)}),o(u,{disabled:r.value,onClick:()=>void a(async()=>t(await n.generateKey())),children:R(`key.generate`)}),o(C,{text:i.value})]})}
function ea(e,t){return t.at(-1)===`key_sha256`?!1:A(e)||![`list`,`map`,`named`,`tables`].includes(e[`x-kind`]??``)}
function Q(e){let{section:t,controls:n}=l(U)
,{schema:r,path:i}=e
,a=n?.[i.join(`.`)]
;if(a)return o(a,{...e});let s=`${t}.${i.join(`.`)}`
;if(s===`hours.open`)return o(ln,{...e});if(s===`hours.closed`)return o(dn,{...e});if(s===`key.key_sha256`)return o(di,{...e});if([`mail.smtp`,`channel.smtp`,`channel.imap`].includes(s))return o(ir,{...e});if(s===`channel.since`)return o(ar,{...e});if(s===`channel.signature`)return o(or,{...e});if(A(r))return r[`x-kind`]===`list`?o(ui,{...e}):o(li,{...e});switch(r[`x-kind`]){case`boolean`:return o(ii,{...e});case`choice`:return o(ai,{...e});case`duration`:case`size`:return o(oi,{...e});case`either`:return o(si,{...e});case`localized`:return o(tn,{...e});case`reference`:return o(dr,{...e});case`list`:return o(ta,{...e});case`map`:return i.at(-1)===`skills`?o(ti,{...e}):o(dt,{...e});case`named`:return o(dt,{...e});case`tables`:return o(en,{...e});default:return o(ri,{...e})}}
function ta(e){let t=D(e.schema)[`x-kind`]
;return o(t===`reference`?ei:t===`choice`?lt:ut,{...e})}
var na=`basics`
,ra=`advanced`
,ia=8
,aa=256
;function oa(e,t){let n=e[`x-groups`]
,r=!n||t.length<=ia
,i=({name:t})=>t===e[`x-tag`]
,a=e=>r||e.required||i(e)?na:e.schema[`x-group`]??ra
,o=e=>i(e)?-1:e.schema[`x-position`]??aa
,s=t.toSorted((e,t)=>o(e)-o(t))
;return[...new Set([na,...n??[],ra])].map(e=>({name:e,keys:s.filter(t=>a(t)===e)})).filter(e=>e.keys.length>0)}
function sa(e,t){let n=({schema:e})=>!e[`x-secret`]&&![`secret`,`localized`,`named`,`table`,`tables`].includes(e[`x-kind`]??``)
;return oa(e,t).flatMap(e=>e.keys.filter(({schema:t})=>e.name===`basics`||t[`x-kind`]===`reference`)).filter(e=>!e.ofVariant&&n(e)&&![`title`,`nick`,`email`].includes(e.name)).slice(0,4)}
function ca(e,t){let{section:n,field:r=``}=i.value
;return n===e&&`${r}.`.startsWith(`${t.join(`.`)}.`)&&i.value}
function $({schema:e,path:t,value:n,base:r,only:i,onChange:a}){let{section:s,isNew:c,errors:u}=l(U)
,d=ne(e,n)
,f=({name:e})=>W(u,[...t,e],!0).length>0
,p=({name:t})=>t===`url`&&k(e,n)?.title===`knowledge`
,m=e=>i?i.includes(e.name):!(ae(s,[...t,e.name])||p(e))||f(e)
,h=(t,r)=>{let i=L(n,t,r)
;a((k(e,i)===k(e,n)?[]:d.filter(e=>e.ofVariant&&e.name!==t)).reduce((e,t)=>L(e,t.name,void 0),i))
}
,g=({name:i,schema:a,required:s},c,l)=>o(to,{schema:i===e[`x-tag`]?la(a,k(e,n)):a,path:[...t,i],value:F(n,i),base:F(r,i),required:s,isAlone:l.length===1,onChange:e=>h(i,e)},i)
,_=({name:e})=>!c&&!z(F(n,e),F(r,e))
,v=({name:e,keys:n})=>{let r=n.map(e=>ca(s,[...t,e.name])).find(Boolean)
,i=n.map(e=>ue(s,[...t,e.name])).filter(t=>t!==V(e))
,a=r||n.find(f)?.name||n.some(_)||e===`appearance`
;return o(ot,{title:V(e),summary:i.join(` · `),reveal:a,children:o(`div`,{class:`admin-fields`,children:n.map(g)})},`#${e}`)}
,y=oa(e,d.filter(m))
;return o(`div`,{class:`admin-fields`,children:y.flatMap(e=>e.name===`basics`?e.keys.map(g):v(e))})}
var la=(e,t)=>({...e,"x-description":t?.[`x-description`]})
;function ua({id:e,schema:t,path:n,hasFields:r}){let{section:i,name:s,errors:c,warnings:u}=l(U)
;return o(`div`,{id:e,class:`admin-notes`,children:[W([...c,...u],n,!r).map(e=>o(`p`,{class:c.includes(e)?`error`:`warning`,children:[o(a,{size:`small`}),o(at,{text:e.message,section:i,name:s,path:n})]},e.message)),o(it,{section:i,path:n,schema:t}),(t[`x-level`]??0)>O.value&&o(`p`,{children:R(`form.level`,{level:t[`x-level`]??0})})]})}
var da
;for(let e
 of[`keydown`,`pointerdown`,`input`])addEventListener(e,()=>da=i.peek(),!0);
function eo(t){let n=e(null)
;return b(()=>{let e=n.current
;t&&t!==da&&e&&!e.querySelector(`.linked`)&&(e.scrollIntoView({block:e.offsetHeight>innerHeight/2?`start`:`center`}),(e.querySelector(`input, select, textarea, button`)??e).focus({preventScroll:!0}))
},[t]),n}
function to({isAlone:e,...t}){let{section:n,isNew:r,errors:i,inherited:a}=l(U)
,s=F(a,t.path.join(`.`))
,c=s===void 0?t:{...t,schema:{...t.schema,default:s}}
,{schema:u,path:d,value:f,base:p,required:m,onChange:h}=c
,g=S()
,_=ca(n,d)
,v=eo(_)
,y=ue(n,d)
,b=u[`x-kind`]
,x=!z(f,p)
,C=b===`table`||b===`tables`||b===`named`
,w=W(i,d,!0).length>0
,T=o(ua,{id:`${g}-notes`,schema:u,path:d,hasFields:C})
;if(b===`table`){let t=o($,{...c,onChange:e=>h(I(e)&&!z(p,{})?void 0:e)})
;return o(`div`,{ref:v,children:e?t:o(ot,{title:y,reveal:_||x||w,children:[T,t]})})}let E=ea(u,d)
,D=E?`label`:`span`
,O={"aria-describedby":`${g}-notes`}
,k=E?{}:{role:`group`,"aria-labelledby":`${g}-label`,...O}
,M=x&&!r&&!C
,N=[`admin-field`,C&&`wide`,M&&`changed`,_&&`linked`].filter(Boolean).join(` `)
;return o(`div`,{ref:v,class:N,tabIndex:_?-1:void 0,"data-key":d.join(`.`),...k,children:[o(`div`,{class:e&&y===V(u[`x-group`]??``)&&!j.value?`unseen`:`name`,children:[o(D,{id:`${g}-label`,...E&&{for:g},children:y}),j.value&&o(`code`,{class:`soft`,children:d.at(-1)}),m&&o(`span`,{class:`soft small-text`,children:R(`form.required`)})]}),o(`div`,{children:[o(`div`,{class:`control`,children:o(Q,{...c,label:y,input:{id:g,...O,"aria-invalid":w||void 0}})}),M&&o(`p`,{class:`was`,children:A(u)&&p!==void 0?R(`form.wasSecret`):R(`form.was`,{value:ce(u,p)})}),T]})]})}
export{ii as a,q as c,K as d,G as f,ea as i,Y as l,W as m,sa as n,dr as o,U as p,Q as r,cr as s,$ as t,J as u};
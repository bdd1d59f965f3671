import{$r as e,Bt as t,Jr as n,Kt as r,Nr as i,Or as a,Qr as o,Rr as s,Sn as c,Tn as l,Tt as u,Vr as d,Xr as f,Zr as p,ai as m,bn as h,ft as g,ii as _,ni as v,pt as y,qt as b,sn as x,ti as S,vt as C,w,zt as T}from"./shared.js";import{$ as E,B as D,D as O,G as k,H as A,I as j,J as M,K as N,O as ee,Q as te,R as P,U as ne,X as F,Z as I,_ as re,a as ie,at as L,c as ae,d as oe,et as se,f as ce,h as le,l as ue,lt as R,m as de,nt as z,o as et,p as tt,q as B,r as nt,s as V,t as rt,z as H}from"./words.js";import{n as it,r as at,t as ot}from"./Fold.js";import{a as st,t as ct}from"./Link.js";var U=_({section:``,isNew:!1,errors:[],warnings:[]})
;function W(e,t,n){let r=t.join(`.`)
;return e.filter(({key:e=``})=>{let t=e===`password`&&r===`password_hash`?r:e.replaceAll(`"`,``)
;return t===r||n&&t.startsWith(`${r}.`)})}
var G=(e,t)=>e.includes(t)?e.filter(e=>e!==t):[...e,t]
;function K({schema:e,base:t,onChange:n},r){let i=H(e)
;z(r,B(t??i))?n(t):n(r.length===0&&i===void 0?void 0:r)
}
function q({checked:e,onToggle:t,children:n}){return l(`label`,{class:`admin-check`,children:[l(`input`,{type:`checkbox`,checked:e,onChange:t}),l(`span`,{dir:`auto`,children:n})]})}
function J({label:e,onRemove:t}){return l(u,{bare:!0,small:!0,icon:T,iconLabel:R(`form.removeLabel`,{label:e}),onClick:({currentTarget:e})=>{let n=e.closest(`.admin-field`)
;t(),requestAnimationFrame(()=>{document.activeElement===document.body&&[...n?.querySelectorAll(`input, button, select`)??[]].pop()?.focus()
})
}})}
function lt(e){let{schema:t,path:n,value:r}=e
,i=B(r??H(t)).map(e=>String(e).trim().toLowerCase())
,a=e=>n[0]===`identify`&&i.includes(e)?` (${i.indexOf(e)+1})`:``
;return l(`div`,{class:`admin-checks`,children:P(D(t)).map(t=>l(q,{checked:i.includes(t),onToggle:()=>K(e,G(i,t)),children:rt(t)+a(t)},t))})}
function ut(e){let{schema:t,path:n,value:r,label:i}=e
,a=B(r??H(t))
,o=d(a)
,s=e=>e.filter(e=>e!==``)
,c=z(s(o.value),a)?o.value:a
,u=t=>{o.value=t,K(e,s(t))
}
;return l(`div`,{class:`admin-rows`,children:(c.at(-1)===``?c:[...c,``]).map((e,r)=>l(`div`,{class:`row`,children:[l(Q,{schema:D(t),path:[...n,String(r+1)],value:e,base:void 0,label:i,required:!1,input:{"aria-label":R(`form.item`,{label:i,number:r+1})},onChange:e=>u(c.toSpliced(r,1,e??``))}),e!==``&&l(J,{label:String(e),onRemove:()=>u(c.toSpliced(r,1))})]},r))})}
function dt({schema:e,path:t,value:n,base:r,label:i,onChange:a}){let o=D(e)
,s=o[`x-kind`]===`table`
,c=d(``)
,f=c.value.trim()
,p=(e,t)=>{let i=L(n,e,t)
;a(I(i)&&!z(r,{})?void 0:i)
}
,m=f!==``&&F(n,f)===void 0
,h=()=>{m&&(p(f,s?{}:``),c.value=``)
}
;return l(`div`,{class:`admin-rows`,children:[Object.entries(M(n)).map(([e,n])=>{let i={schema:o,path:[...t,e],value:n,base:F(r,e)}
;return s?l(Y,{title:e,onRemove:()=>p(e,void 0),children:l($,{...i,onChange:t=>p(e,t)})},e):l(`div`,{class:`row`,children:[l(`span`,{class:`map-key`,dir:`auto`,children:e}),l(Q,{...i,label:e,required:!0,input:{"aria-label":e},onChange:t=>p(e,t??``)}),l(J,{label:e,onRemove:()=>p(e,void 0)})]},e)}),l(`div`,{class:`row`,children:[l(`input`,{class:`field`,dir:`auto`,"aria-label":R(`form.newName`,{label:i}),value:c.value,onInput:({currentTarget:e})=>c.value=e.value,onKeyDown:({key:e})=>e===`Enter`&&h()}),l(u,{icon:x,"aria-label":R(`form.addTo`,{label:i}),onClick:h,children:R(`form.add`)})]})]})}
function en(e){let{schema:t,path:n,value:r,base:i,label:a}=e
,o=B(r)
,s=e=>o.toSpliced(e-1,2,...o.slice(e-1,e+1).reverse())
;return l(`div`,{class:`admin-rows`,children:[o.map((r,c)=>l(Y,{title:R(`form.item`,{label:a,number:c+1}),onRemove:()=>K(e,o.toSpliced(c,1)),onMoveUp:c>0?()=>K(e,s(c)):void 0,children:l($,{schema:D(t),path:[...n,String(c+1)],value:r,base:B(i)[c],onChange:t=>K(e,o.with(c,t))})},c)),o.length<(t.maxItems??1/0)&&l(u,{icon:x,"aria-label":R(`form.addTo`,{label:a}),onClick:()=>K(e,[...o,{}]),children:R(`form.add`)})]})}
function Y({title:e,onRemove:t,onMoveUp:n,children:r}){return l(`div`,{class:`admin-item`,role:`group`,"aria-label":e,children:[l(`div`,{class:`row`,children:[l(`b`,{class:`grow cut`,dir:`auto`,children:e}),n&&l(u,{bare:!0,small:!0,icon:h,iconLabel:R(`form.moveUp`,{label:e}),onClick:n}),l(J,{label:e,onRemove:t})]}),r]})}
function tn({schema:e,path:t,value:n,label:r,input:o,onChange:s}){let c=se(n)?n:L({},``,n)
,u=d([])
,f=[...new Set([...u.value,...Object.keys(c)])].filter(Boolean).sort()
,p=(e,t)=>{let n=L(c,e,t||void 0)
;s(Object.keys(n).some(Boolean)?n:n[``])
}
,m=(e,n)=>l(`textarea`,{...n,class:`field`,rows:t.at(-1)===`label`||t.at(-1)===`headline`?1:2,dir:`auto`,value:String(F(c,e)??``),onInput:({currentTarget:t})=>{u.value=f,p(e,t.value)
}})
;return l(`div`,{class:`admin-rows`,children:[m(``,{...o,placeholder:typeof e.default==`string`?e.default:``}),f.map(e=>l(`div`,{class:`row`,children:[l(`span`,{class:`map-key`,children:a(e)}),m(e,{lang:e,"aria-label":R(`form.translation`,{label:r,language:a(e)})})]},e)),l(`select`,{class:`field fit quiet`,"aria-label":R(`form.translateLabel`,{label:r}),value:``,onChange:({currentTarget:e})=>u.value=[...f,e.value],children:[l(`option`,{value:``,children:R(`form.translate`)}),i.filter(e=>!f.includes(e)).map(e=>l(`option`,{value:e,children:a(e)},e))]})]})}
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
,cn=e=>new Intl.DateTimeFormat(s.value,{weekday:`long`}).format(new Date(2024,0,1+e))
;function ln(e){let r=an(B(e.value).map(String))
,i=n(()=>r!==void 0,[])
;if(!r||!i)return l(ut,{...e});let a=t=>K(e,on(t))
;return l(`div`,{class:`admin-week`,children:[r.map((e,t)=>l(un,{name:cn(t),ranges:e,onChange:e=>a(r.with(t,e))},t)),l(`div`,{class:`row wrap`,children:[l(u,{small:!0,icon:t,onClick:()=>a(r.map((e,t)=>t<5?r[0]??[]:e)),children:R(`hours.copy`)}),l(u,{small:!0,onClick:()=>a(r.map(()=>[{from:`00:00`,to:`00:00`}])),children:R(`hours.always`)})]})]})}
function un({name:e,ranges:t,onChange:n}){let r=(r,i,a)=>l(`input`,{type:`time`,class:`field fit`,"aria-label":R(`hours.${a}`,{day:i===0?e:`${e} ${i+1}`}),value:r[a],onInput:({currentTarget:e})=>n(t.with(i,{...r,[a]:e.value}))})
,i={from:t.at(-1)?.to??``,to:``}
;return l(`div`,{class:`weekday`,children:[l(q,{checked:t.length>0,onToggle:()=>n(t.length>0?[]:[sn]),children:e}),l(`div`,{class:`admin-rows`,children:[t.length===0&&l(`span`,{class:`soft closed`,children:R(`hours.closed`)}),t.map((a,o)=>l(`div`,{class:`row wrap`,children:[r(a,o,`from`),`–`,r(a,o,`to`),o===0?l(u,{bare:!0,small:!0,icon:x,iconLabel:R(`hours.add`,{day:e}),onClick:()=>n([...t,i])}):l(J,{label:`${e} ${o+1}`,onRemove:()=>n(t.toSpliced(o,1))}),a.to&&a.to<=a.from&&l(`span`,{class:`soft small-text`,children:R(a.to===`00:00`?`hours.midnight`:`hours.nextDay`)})]},o))]})]})}
function dn(e){let t=B(e.value).map(String)
,n=d(``)
,r=()=>{n.value&&K(e,[...new Set([...t,n.value])].sort()),n.value=``
}
;return l(`div`,{class:`admin-rows`,children:[l(`ul`,{class:`admin-checks`,children:t.map(n=>l(`li`,{class:`chip`,children:[n,l(J,{label:n,onRemove:()=>K(e,t.toSpliced(t.indexOf(n),1))})]},n))}),l(`div`,{class:`row`,children:[l(`input`,{type:`date`,class:`field fit`,"aria-label":R(`hours.date`),value:n.value,onInput:({currentTarget:e})=>n.value=e.value,onKeyDown:({key:e})=>e===`Enter`&&r()}),l(u,{icon:x,"aria-label":R(`form.addTo`,{label:e.label}),onClick:r,children:R(`form.add`)})]})]})}
var er=[`tls`,`starttls`,`none`]
,tr={imap:{tls:`993`,starttls:`143`,none:`143`},smtp:{tls:`465`,starttls:`587`,none:`25`}}
;function nr(e,t){if(!t)return{host:``,port:``,encryption:e===`imap`?`tls`:`starttls`};let[,n,r,i=``,a]=/^(\w+):\/\/([^:/@?]+|\[.+\])(?::(\d+))?\/?(?:\?tls=(none|required))?$/.exec(t)??[]
;if(r&&(n!==`smtp`||a))return{host:r,port:i,encryption:n===`${e}s`?`tls`:a===`none`?`none`:`starttls`}}
function rr(e,{host:t,port:n,encryption:r}){let i=t.trim()
;if(!i||/^(\w+:\/\/|file:)/.test(i))return i||void 0;let a={tls:``,starttls:e===`smtp`?`?tls=required`:``,none:`?tls=none`}[r]
,o=n&&!/:\d+$/.test(i)?`${i}:${n}`:i
;return`${e}${r===`tls`?`s`:``}://${o}${a}`}
function ir({path:e,value:t,label:n,input:r,onChange:i}){let a=e[0]===`imap`?`imap`:`smtp`
,o=d(null)
,s=String(t??``)
;if(E(t)){let e=s.replace(/^\(hidden[^)]*\)\s*(\w+:\/\/)?/,``)
;return l(`div`,{class:`row`,children:[l(`input`,{...r,class:`field stored`,readOnly:!0,value:e||R(`secret.stored`)}),l(u,{"aria-label":R(`secret.replaceLabel`,{label:n}),onClick:()=>i(void 0),children:R(`secret.replace`)})]})}let c=nr(a,s)??{host:s,port:``,encryption:`starttls`}
,f=o.value&&o.value.value===t?o.value.server:c
,p=e=>{let t={...f,...e}
;o.value={server:t,value:rr(a,t)},i(o.value.value)
}
,m=e=>p({port:e,encryption:[`tls`,`starttls`].find(t=>tr[a][t]===e)??f.encryption})
;return l(`div`,{class:`admin-rows`,children:[l(`input`,{...r,class:`field`,autocomplete:`off`,spellcheck:!1,placeholder:`${a}.example.com`,value:f.host,onInput:({currentTarget:e})=>p({host:e.value})}),f.host!==t&&l(`div`,{class:`row wrap`,children:[l(`span`,{"aria-hidden":`true`,children:R(`mail.port`)}),l(`input`,{class:`field short`,inputMode:`numeric`,"aria-label":`${n}: ${R(`mail.port`)}`,placeholder:tr[a][f.encryption],value:f.port,onInput:({currentTarget:e})=>m(e.value.replace(/\D/g,``))}),l(`select`,{class:`field fit`,"aria-label":`${n}: ${R(`mail.encryption`)}`,value:f.encryption,onChange:({currentTarget:e})=>p({encryption:er[e.selectedIndex]??`tls`}),children:er.map(e=>l(`option`,{value:e,children:R(`mail.${e}`)},e))})]})]})}
function ar({value:e,input:t,onChange:n}){let r=new Date(String(e))
,i=new Date(r.getTime()-r.getTimezoneOffset()*6e4)
;return l(`input`,{...t,type:`datetime-local`,class:`field fit`,max:`9999-12-31T00:00`,value:i.toJSON()?.slice(0,16)??``,onInput:({currentTarget:e})=>n(new Date(e.value).toJSON()?.replace(`.000`,``))})}
function or({value:e,input:t,onChange:n}){let r=p(null)
,i=`[${R(`mail.agent`)}]`
,a=()=>n(r.current?.value.replaceAll(i,`{{ agent }}`)||void 0)
,o=()=>{r.current?.setRangeText(i,r.current.selectionStart,r.current.selectionEnd,`end`),r.current?.focus(),a()
}
;return l(`div`,{class:`admin-rows`,children:[l(`textarea`,{...t,ref:r,class:`field`,dir:`auto`,rows:4,value:String(e??``).replace(/\{\{( agent |agent)\}\}/g,i),onInput:a}),l(u,{small:!0,onClick:o,children:R(`mail.agent`)})]})}
var sr=200
;function cr({label:e,onSearch:t}){let n=p(void 0)
;return S(()=>()=>clearTimeout(n.current),[]),l(`input`,{type:`search`,class:`field`,dir:`auto`,"aria-label":e,placeholder:e,onInput:({currentTarget:{value:e}})=>{clearTimeout(n.current),n.current=setTimeout(()=>t(e.trim()),sr)
}})}
var lr=20
,ur=[1,2,3,4,5]
;function Z(e,t,r){let i=st()
,a=d(``)
,o=y(()=>ee(e,{q:a.peek(),limit:lr}),e,`${re} ${a}`)
,s=n(()=>t,[])
,{entries:c=[],built_in:u=[],total:p=0}=o.data.value??{}
,m=i.entries.value.filter(t=>t.section===e)
,h=(t,n)=>({name:t,label:nt({section:e,name:t,values:n})})
,g=f(U)
,_=t=>g.section===e&&g.name===t
,b=[...u.map(e=>h(e)),...c.map(({name:e,values:t})=>h(e,t)),...m.map(({name:e,values:t})=>h(e,t))].filter(({name:e})=>!_(e)&&!m.some(t=>t.name===e&&!t.values))
,x=new Map(b.map(e=>[e.name,e]))
,S=[...new Set([...s,...x.keys(),...t])].map(e=>x.get(e)??h(e))
,w=e=>S.some(t=>t!==e&&t.label===e.label)
,T=S.map(e=>w(e)?{...e,label:`${e.label} (${e.name})`}:e)
,E=o.data.value!==null&&T.length===0&&!a.value
;return{options:T,search:l(v,{children:[(p>lr||a.value)&&l(v,{children:[l(cr,{label:R(`reference.search`,{label:r}),onSearch:e=>a.value=e}),l(`span`,{class:`soft small-text`,role:`status`,children:R(`reference.found`,{shown:c.length,count:p})})]}),E&&l(`p`,{class:`soft`,children:[R(`reference.none`),` `,l(ct,{to:{section:e},children:oe(e)})]}),l(C,{text:o.problem.value?ie(o.problem.value.details):``})]}),isNone:E}}
function dr({schema:e,value:t,label:n,required:r,input:i,onChange:a,noneLabel:o}){let{options:s,search:c,isNone:u}=Z(e[`x-section`]??``,B(t).map(String),n)
;return l(`div`,{class:`admin-rows`,children:[l(`select`,{...i,class:`field`,value:String(t??``),onChange:({currentTarget:e})=>a(e.value||void 0),children:[l(`option`,{value:``,children:o??R(r?`form.choose`:`form.none`)}),s.map(({name:e,label:t})=>l(`option`,{value:e,children:t},e))]}),!(o&&u)&&c]})}
function ei(e){let{schema:t,value:n,label:r}=e
,i=B(n??H(t)).map(String)
,{options:a,search:o}=Z(D(t)[`x-section`]??``,i,r)
;return l(`div`,{class:`admin-rows`,children:[o,l(`div`,{class:`admin-checks`,children:a.map(({name:t,label:n})=>l(q,{checked:i.includes(t),onToggle:()=>K(e,G(i,t)),children:n},t))})]})}
function ti({value:e,base:t,label:n,onChange:r}){let{options:i,search:a}=Z(`skill`,Object.keys(M(e)),n)
,o=(n,i)=>{let a=L(e,n,i)
;r(I(a)&&!z(t,{})?void 0:a)
}
;return l(`div`,{class:`admin-rows`,children:[a,i.map(({name:t,label:n})=>{let r=F(e,t)
;return l(`div`,{class:`row skill`,children:[l(q,{checked:r!==void 0,onToggle:()=>o(t,r===void 0?1:void 0),children:n}),r!==void 0&&l(`select`,{class:`field fit`,"aria-label":R(`skill.levelOf`,{skill:n}),value:String(Number(r)),onChange:({currentTarget:e})=>o(t,Number(e.value)),children:ur.map(e=>l(`option`,{value:e,children:R(`skill.level`,{level:e})},e))})]},t)})]})}
var ni=[`created`,`message`,`queued`,`assigned`,`joined`,`left`,`closed`,`concluded`,`note`]
;function ri({schema:t,path:n,value:r,base:i,input:a,onChange:o}){let s=e()
,c=t[`x-kind`]===`integer`
,u=n[0]===`zone`?Intl.supportedValuesOf(`timeZone`):n[0]===`events`?ni:[]
,d={...a,class:`field ${c?`short`:``}`,dir:`auto`,value:String(r??``),placeholder:String(t.default??``),onInput:({currentTarget:{value:e}})=>o(c&&/^(0|-?[1-9]\d{0,14})$/.test(e)?Number(e):e||void 0)}
;return[`prompt`,`signature`,`text`].includes(n.at(-1)??``)||String(i).includes(`
`)?l(`textarea`,{rows:4,...d}):u.length===0?l(`input`,{autocomplete:`off`,...d}):l(v,{children:[l(`input`,{autocomplete:`off`,list:s,...d}),l(`datalist`,{id:s,children:u.map(e=>l(`option`,{value:e},e))})]})}
function ii({schema:e,value:t,base:n,input:r,onChange:i}){return e.default===void 0?l(`select`,{...r,class:`field`,value:t===void 0?``:String(N(t)),onChange:({currentTarget:e})=>i(e.value?N(e.value):void 0),children:[l(`option`,{value:``,children:R(`form.default`)}),l(`option`,{value:`true`,children:R(`value.yes`)}),l(`option`,{value:`false`,children:R(`value.no`)})]}):l(`input`,{...r,type:`checkbox`,class:`toggle`,checked:N(t??e.default),onChange:({currentTarget:{checked:t}})=>i(t===N(n??e.default)?n:t)})}
function ai({schema:e,value:t,base:n,required:r,input:i,onChange:a}){let o=t=>String(t??e.default??``).trim().toLowerCase()
;return l(`select`,{...i,class:`field`,value:o(t),onChange:({currentTarget:{value:e}})=>a(e===o(n)?n:e||void 0),children:[e.default===void 0&&l(`option`,{value:``,children:R(r?`form.choose`:`form.default`)}),P(e).map(e=>l(`option`,{value:e,children:rt(e)},e))]})}
function oi({schema:e,path:t,value:n,label:r,input:i,onChange:a}){let o=de(e[`x-kind`])
,s=tt(e.default,o)
,c=d(null)
,u=tt(n,o)
,f=/keep$|period$/.test(t.at(-1)??``)
,{text:p,unit:m}=c.value&&c.value.value===n?c.value:{text:String(u?.count??n??``),unit:(u??s)?.unit??o[f?0:2]}
,h=o.filter((e,t)=>e===m||j.value||t<(f?2:4))
,g=(e,t)=>{c.value={text:e,unit:t,value:le(e,t,o)},a(c.value.value)
}
;return l(`div`,{class:`row`,children:[l(`input`,{...i,class:`field short`,inputMode:`decimal`,autocomplete:`off`,value:p,placeholder:s?.unit===m?String(s.count):``,onInput:({currentTarget:e})=>g(e.value,m)}),l(`select`,{class:`field fit`,"aria-label":R(`form.unit`,{label:r}),value:m.symbol,onChange:({currentTarget:e})=>g(p,h[e.selectedIndex]??m),children:h.map(({symbol:e,name:t})=>l(`option`,{value:e,children:et(t,5).find(({type:e})=>e===`unit`)?.value},e))})]})}
function si(e){let{schema:t,value:n,base:r,onChange:i}=e
,[a=``]=P(t.anyOf?.[1])
,o=e=>String(e).trim().toLowerCase()===a
;return l(`div`,{class:`row wrap`,children:[l(oi,{...e,schema:{...t.anyOf?.[0],default:t.default},value:o(n)?void 0:n}),l(`label`,{class:`admin-check`,children:[l(`input`,{type:`checkbox`,checked:o(n),onChange:({currentTarget:{checked:e}})=>i(e?a:o(r)?void 0:r)}),rt(a)]})]})}
var ci=()=>`whsec_${btoa(String.fromCharCode(...crypto.getRandomValues(new Uint8Array(32))))}`
;function li({schema:e,path:t,value:n,base:i,label:a,required:s,input:c,onChange:f}){let m=p(null)
,h=d(!1)
,g=d(!1)
;if(o(()=>{h.value&&m.current?.querySelector(`.field`)?.focus()
},[h.value]),E(n)&&!h.value){let e=String(n).replace(/^\(hidden[^)]*\)\s*/,``)
;return l(`div`,{class:`row`,children:[l(`input`,{...c,class:`field stored`,readOnly:!0,value:e?`${e}/…`:R(`secret.stored`)}),l(u,{"aria-label":R(`secret.replaceLabel`,{label:a}),onClick:()=>h.value=!0,children:R(`secret.replace`)}),!s&&l(u,{bare:!0,"aria-label":R(`form.removeLabel`,{label:a}),onClick:()=>f(void 0),children:R(`form.remove`)})]})}let _=e.description??``
,v=/\bPEM\b|JSON key|\.p8/.test(_)
,y=v||te(n)||[`url`,`upstream`].includes(t.at(-1)??``)
,x={...c,class:`field`,spellcheck:!1,value:E(n)?``:String(n??``),placeholder:E(n)?R(`secret.unchanged`):``,onInput:({currentTarget:e})=>f(e.value||(h.value?i:void 0))}
,S=()=>{g.value=!0,f(ci())
}
;return l(`div`,{class:`row`,ref:m,children:[v?l(`textarea`,{rows:3,...x}):y||g.value?l(`input`,{autocomplete:`off`,...x}):l(`input`,{type:`password`,autocomplete:`new-password`,...x}),!y&&l(u,{bare:!0,icon:g.value?b:r,iconLabel:R(g.value?`secret.hide`:`secret.show`),onClick:()=>g.value=!g.value}),_.includes(`whsec_`)&&l(u,{onClick:S,children:R(`secret.generate`)})]})}
function ui(e){let{schema:t,value:n,base:r,label:i,input:a,onChange:o}=e
,s=B(n)
,c=B(r)
,d=s.length>0?s:[``]
;return l(`div`,{class:`admin-rows`,children:[d.map((n,s)=>m(li,{...e,key:d.length-s,schema:{...D(t),description:t.description},value:n,base:c[s-(d.length-c.length)],required:e.required&&d.length===1,label:s===0?i:R(`secret.previous`,{label:i}),input:s===0?a:{"aria-label":R(`secret.previous`,{label:i})},onChange:e=>{let t=e===void 0?d.toSpliced(s,1):d.with(s,e)
;o(t.length>1||Array.isArray(r)?t:t[0])
}})),c.length===1&&s.length===1&&l(u,{small:!0,onClick:()=>o([``,...c]),children:R(`secret.rotate`)})]})}
function di({value:e,onChange:t}){let n=st()
,{busy:r,error:i,run:a}=g(ie)
,o=e===void 0?`key.none`:E(e)?`key.stored`:`key.new`
;return l(`div`,{class:`admin-rows`,children:[l(`p`,{role:`status`,children:R(o)}),l(u,{disabled:r.value,onClick:()=>void a(async()=>t(await n.generateKey())),children:R(`key.generate`)}),l(C,{text:i.value})]})}
function ea(e,t){return t.at(-1)===`key_sha256`?!1:A(e)||![`list`,`map`,`named`,`tables`].includes(e[`x-kind`]??``)}
function Q(e){let{section:t,controls:n}=f(U)
,{schema:r,path:i}=e
,a=n?.[i.join(`.`)]
;if(a)return l(a,{...e});let o=`${t}.${i.join(`.`)}`
;if(o===`hours.open`)return l(ln,{...e});if(o===`hours.closed`)return l(dn,{...e});if(o===`key.key_sha256`)return l(di,{...e});if([`mail.smtp`,`channel.smtp`,`channel.imap`].includes(o))return l(ir,{...e});if(o===`channel.since`)return l(ar,{...e});if(o===`channel.signature`)return l(or,{...e});if(A(r))return r[`x-kind`]===`list`?l(ui,{...e}):l(li,{...e});switch(r[`x-kind`]){case`boolean`:return l(ii,{...e});case`choice`:return l(ai,{...e});case`duration`:case`size`:return l(oi,{...e});case`either`:return l(si,{...e});case`localized`:return l(tn,{...e});case`reference`:return l(dr,{...e});case`list`:return l(ta,{...e});case`map`:return i.at(-1)===`skills`?l(ti,{...e}):l(dt,{...e});case`named`:return l(dt,{...e});case`tables`:return l(en,{...e});default:return l(ri,{...e})}}
function ta(e){let t=D(e.schema)[`x-kind`]
;return l(t===`reference`?ei:t===`choice`?lt:ut,{...e})}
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
function ca(e,t){let{section:n,field:r=``}=w.value
;return n===e&&`${r}.`.startsWith(`${t.join(`.`)}.`)&&w.value}
function $({schema:e,path:t,value:n,base:r,only:i,onChange:a}){let{section:o,isNew:s,errors:c}=f(U)
,u=ne(e,n)
,d=({name:e})=>W(c,[...t,e],!0).length>0
,p=({name:t})=>t===`url`&&k(e,n)?.title===`knowledge`
,m=e=>i?i.includes(e.name):!(ae(o,[...t,e.name])||p(e))||d(e)
,h=(t,r)=>{let i=L(n,t,r)
;a((k(e,i)===k(e,n)?[]:u.filter(e=>e.ofVariant&&e.name!==t)).reduce((e,t)=>L(e,t.name,void 0),i))
}
,g=({name:i,schema:a,required:o},s,c)=>l(to,{schema:i===e[`x-tag`]?la(a,k(e,n)):a,path:[...t,i],value:F(n,i),base:F(r,i),required:o,isAlone:c.length===1,onChange:e=>h(i,e)},i)
,_=({name:e})=>!s&&!z(F(n,e),F(r,e))
,v=({name:e,keys:n})=>{let r=n.map(e=>ca(o,[...t,e.name])).find(Boolean)
,i=n.map(e=>ue(o,[...t,e.name])).filter(t=>t!==V(e))
,a=r||n.find(d)?.name||n.some(_)||e===`appearance`
;return l(ot,{title:V(e),summary:i.join(` · `),reveal:a,children:l(`div`,{class:`admin-fields`,children:n.map(g)})},`#${e}`)}
,y=oa(e,u.filter(m))
;return l(`div`,{class:`admin-fields`,children:y.flatMap(e=>e.name===`basics`?e.keys.map(g):v(e))})}
var la=(e,t)=>({...e,"x-description":t?.[`x-description`]})
;function ua({id:e,schema:t,path:n,hasFields:r}){let{section:i,name:a,errors:o,warnings:s}=f(U)
;return l(`div`,{id:e,class:`admin-notes`,children:[W([...o,...s],n,!r).map(e=>l(`p`,{class:o.includes(e)?`error`:`warning`,children:[l(c,{size:`small`}),l(at,{text:e.message,section:i,name:a,path:n})]},e.message)),l(it,{section:i,path:n,schema:t}),(t[`x-level`]??0)>O.value&&l(`p`,{children:R(`form.level`,{level:t[`x-level`]??0})})]})}
var da
;for(let e
 of[`keydown`,`pointerdown`,`input`])addEventListener(e,()=>da=w.peek(),!0);
function eo(e){let t=p(null)
;return S(()=>{let n=t.current
;e&&e!==da&&n&&!n.querySelector(`.linked`)&&(n.scrollIntoView({block:n.offsetHeight>innerHeight/2?`start`:`center`}),(n.querySelector(`input, select, textarea, button`)??n).focus({preventScroll:!0}))
},[e]),t}
function to({isAlone:t,...n}){let{section:r,isNew:i,errors:a,inherited:o}=f(U)
,s=F(o,n.path.join(`.`))
,c=s===void 0?n:{...n,schema:{...n.schema,default:s}}
,{schema:u,path:d,value:p,base:m,required:h,onChange:g}=c
,_=e()
,v=ca(r,d)
,y=eo(v)
,b=ue(r,d)
,x=u[`x-kind`]
,S=!z(p,m)
,C=x===`table`||x===`tables`||x===`named`
,w=W(a,d,!0).length>0
,T=l(ua,{id:`${_}-notes`,schema:u,path:d,hasFields:C})
;if(x===`table`){let e=l($,{...c,onChange:e=>g(I(e)&&!z(m,{})?void 0:e)})
;return l(`div`,{ref:y,children:t?e:l(ot,{title:b,reveal:v||S||w,children:[T,e]})})}let E=ea(u,d)
,D=E?`label`:`span`
,O={"aria-describedby":`${_}-notes`}
,k=E?{}:{role:`group`,"aria-labelledby":`${_}-label`,...O}
,M=S&&!i&&!C
,N=[`admin-field`,C&&`wide`,M&&`changed`,v&&`linked`].filter(Boolean).join(` `)
;return l(`div`,{ref:y,class:N,tabIndex:v?-1:void 0,"data-key":d.join(`.`),...k,children:[l(`div`,{class:t&&b===V(u[`x-group`]??``)&&!j.value?`unseen`:`name`,children:[l(D,{id:`${_}-label`,...E&&{for:_},children:b}),j.value&&l(`code`,{class:`soft`,children:d.at(-1)}),h&&l(`span`,{class:`soft small-text`,children:R(`form.required`)})]}),l(`div`,{children:[l(`div`,{class:`control`,children:l(Q,{...c,label:b,input:{id:_,...O,"aria-invalid":w||void 0}})}),M&&l(`p`,{class:`was`,children:A(u)&&m!==void 0?R(`form.wasSecret`):R(`form.was`,{value:ce(u,m)})}),T]})]})}
export{ii as a,q as c,K as d,G as f,ea as i,Y as l,W as m,sa as n,dr as o,U as p,Q as r,cr as s,$ as t,J as u};
import{Bt as x,C as rn,Cn as oa,En as r,Kt as i,Pr as a,Tt as o,Wr as s,ai as c,ci as l,cn as u,di as d,ei as f,ft as p,ii as m,ni as h,pt as g,qr as _,qt as v,ri as y,si as b,ui as e,vt as S,xn as C,zr as w,zt as T}from"./shared.js";import{$,B,J,K,L,O,Q,U,V,W as F,Y,Z,_ as ee,a as te,c as ne,d as re,et as R,f as ie,h as ae,k as oe,l as se,m as ce,o as le,ot as G,p as ue,q,r as de,rt as P,s as H,t as N,tt,ut as W,z}from"./words.js";import{c as et,n as nt,s as rt,t as it}from"./Prose.js";import{t as at}from"./Fold.js";import{a as ot,t as st}from"./Link.js";var k=e({section:``,isNew:!1,errors:[],warnings:[]})
;function D(e,t,n){let r=t.join(`.`)
;return e.filter(({key:e=``})=>{let t=e===`password`&&r===`password_hash`?r:e.replaceAll(`"`,``)
;return t===r||n&&t.startsWith(`${r}.`)})}
var ct=(e,t)=>e.includes(t)?e.filter(e=>e!==t):[...e,t]
;function j({schema:e,base:t,onChange:n},r){let i=B(e)
;P(r,J(t??i))?n(t):n(r.length===0&&i===void 0?void 0:r)
}
function I({checked:e,onToggle:t,children:n}){return r(`label`,{class:`admin-check`,children:[r(`input`,{type:`checkbox`,checked:e,onChange:t}),r(`span`,{dir:`auto`,children:n})]})}
function X({label:e,onRemove:t}){return r(o,{bare:!0,small:!0,icon:T,iconLabel:W(`form.removeLabel`,{label:e}),onClick:({currentTarget:e})=>{let n=e.closest(`.admin-field`)
;t(),requestAnimationFrame(()=>{document.activeElement===document.body&&[...n?.querySelectorAll(`input, button, select`)??[]].pop()?.focus()
})
}})}
function lt(e){let{schema:t,path:n,value:i}=e
,a=J(i??B(t)).map(e=>String(e).trim().toLowerCase())
;return r(`div`,{class:`admin-checks`,children:z(V(t)).map(t=>r(I,{checked:a.includes(t),onToggle:()=>j(e,ct(a,t)),children:N(t)+(n[0]===`identify`&&a.includes(t)?` (${a.indexOf(t)+1})`:``)},t))})}
function ut(e){let{schema:t,path:n,value:i,label:a}=e
,o=J(i??B(t))
,s=_(o)
,c=e=>e.filter(e=>e!==``)
,l=P(c(s.value),o)?s.value:o
,u=t=>{s.value=t,j(e,c(t))
}
;return r(`div`,{class:`admin-rows`,children:(l.at(-1)===``?l:[...l,``]).map((e,i)=>r(`div`,{class:`row`,children:[r(M,{schema:V(t),path:[...n,String(i+1)],value:e,base:void 0,label:a,required:!1,input:{"aria-label":W(`form.item`,{label:a,number:i+1})},onChange:e=>u(l.toSpliced(i,1,e??``))}),e!==``&&r(X,{label:String(e),onRemove:()=>u(l.toSpliced(i,1))})]},i))})}
function dt({schema:e,path:t,value:n,base:i,label:a,onChange:s}){let c=V(e)
,l=c[`x-kind`]===`table`
,d=_(``)
,f=d.value.trim()
,p=(e,t)=>{let r=G(n,e,t)
;s(Q(r)&&!P(i,{})?void 0:r)
}
,m=f!==``&&Z(n,f)===void 0
,h=()=>{m&&(p(f,l?{}:``),d.value=``)
}
;return r(`div`,{class:`admin-rows`,children:[Object.entries(Y(n)).map(([e,n])=>{let a={schema:c,path:[...t,e],value:n,base:Z(i,e)}
;return l?r(tn,{title:e,onRemove:()=>p(e,void 0),children:r(E,{...a,onChange:t=>p(e,t)})},e):r(`div`,{class:`row`,children:[r(`span`,{class:`map-key`,dir:`auto`,children:e}),r(M,{...a,label:e,required:!0,input:{"aria-label":e},onChange:t=>p(e,t??``)}),r(X,{label:e,onRemove:()=>p(e,void 0)})]},e)}),r(`div`,{class:`row`,children:[r(`input`,{class:`field`,dir:`auto`,"aria-label":W(`form.newName`,{label:a}),value:d.value,onInput:({currentTarget:e})=>d.value=e.value,onKeyDown:({key:e})=>e===`Enter`&&h()}),r(o,{icon:u,"aria-label":W(`form.addTo`,{label:a}),onClick:h,children:W(`form.add`)})]})]})}
function en(e){let{schema:t,path:n,value:i,base:a,label:s}=e
,c=J(i)
;return r(`div`,{class:`admin-rows`,children:[c.map((i,o)=>r(tn,{title:W(`form.item`,{label:s,number:o+1}),onRemove:()=>j(e,c.toSpliced(o,1)),onMoveUp:o>0?()=>j(e,(e=>c.toSpliced(e-1,2,...c.slice(e-1,e+1).reverse()))(o)):void 0,children:r(E,{schema:V(t),path:[...n,String(o+1)],value:i,base:J(a)[o],onChange:t=>j(e,c.with(o,t))})},o)),c.length<(t.maxItems??1/0)&&r(o,{icon:u,"aria-label":W(`form.addTo`,{label:s}),onClick:()=>j(e,[...c,{}]),children:W(`form.add`)})]})}
function tn({title:e,onRemove:t,onMoveUp:n,children:i}){return r(`div`,{class:`admin-item`,role:`group`,"aria-label":e,children:[r(`div`,{class:`row`,children:[r(`b`,{class:`grow cut`,dir:`auto`,children:e}),n&&r(o,{bare:!0,small:!0,icon:C,iconLabel:W(`form.moveUp`,{label:e}),onClick:n}),r(X,{label:e,onRemove:t})]}),i]})}
function nn({schema:e,path:t,value:n,label:i,input:o,onChange:s}){let c=tt(n)?n:G({},``,n)
,l=_([])
,u=[...new Set([...l.value,...Object.keys(c)])].filter(Boolean).sort()
,d=(e,t)=>{let n=G(c,e,t||void 0)
;s(Object.keys(n).some(Boolean)?n:n[``])
}
,f=(e,n)=>r(`textarea`,{...n,class:`field`,rows:t.at(-1)===`label`||t.at(-1)===`headline`?1:2,dir:`auto`,value:String(Z(c,e)??``),onInput:({currentTarget:t})=>{l.value=u,d(e,t.value)
}})
;return r(`div`,{class:`admin-rows`,children:[f(``,{...o,placeholder:typeof e.default==`string`?e.default:``}),u.map(e=>r(`div`,{class:`row`,children:[r(`span`,{class:`map-key`,children:a(e)}),f(e,{lang:e,"aria-label":W(`form.translation`,{label:i,language:a(e)})})]},e)),r(`select`,{class:`field fit quiet`,"aria-label":W(`form.translateLabel`,{label:i}),value:``,onChange:({currentTarget:e})=>l.value=[...u,e.value],children:[r(`option`,{value:``,children:W(`form.translate`)}),w.filter(e=>!u.includes(e)).map(e=>r(`option`,{value:e,children:a(e)},e))]})]})}
var A=[`mon`,`tue`,`wed`,`thu`,`fri`,`sat`,`sun`]
,t=`(${A.join(`|`)})`
,an=RegExp(`^${t}(?:-${t})? (\\d\\d:\\d\\d)?-(\\d\\d:\\d\\d)?$`)
,on={from:`09:00`,to:`17:00`}
,sn=e=>new Intl.DateTimeFormat(s.value,{weekday:`long`}).format(new Date(2024,0,1+e))
;function cn(e){let t=function(e){let t=A.map(()=>[])
;for(let n
 of e){let e=an.exec(n.trim().toLowerCase().replace(/^24\/7$/,`mon-sun 00:00-24:00`))
;if(!e)return;let[,r=``,i=r,a=``,o=``]=e
,s=A.indexOf(r)
,c=(A.indexOf(i)-s+7)%7+1
;for(let e=s
;e<s+c;e+=1)t[e%7]?.push({from:a,to:o===`24:00`?`00:00`:o})
}return t}(J(e.value).map(String))
,n=f(()=>t!==void 0,[])
;if(!t||!n)return r(ut,{...e});let i=t=>j(e,function(e){let t=e.map(e=>e.map(({from:e,to:t})=>`${e}-${t===`00:00`?`24:00`:t}`))
;return t.flatMap((e,n)=>{let r=n=>t[n]?.join()===e.join()
;if(r(n-1))return[];let i=n
;for(;r(i+1);)i+=1;
return e.map(e=>`${A[n]}${i>n?`-${A[i]}`:``} ${e}`)})}(t))
;return r(`div`,{class:`admin-week`,children:[t.map((e,n)=>r(ln,{name:sn(n),ranges:e,onChange:e=>i(t.with(n,e))},n)),r(`div`,{class:`row wrap`,children:[r(o,{small:!0,icon:x,onClick:()=>i(t.map((e,n)=>n<5?t[0]??[]:e)),children:W(`hours.copy`)}),r(o,{small:!0,onClick:()=>i(t.map(()=>[{from:`00:00`,to:`00:00`}])),children:W(`hours.always`)})]})]})}
function ln({name:e,ranges:t,onChange:n}){let i=(i,a,o)=>r(`input`,{type:`time`,class:`field fit`,"aria-label":W(`hours.${o}`,{day:a===0?e:`${e} ${a+1}`}),value:i[o],onInput:({currentTarget:e})=>n(t.with(a,{...i,[o]:e.value}))})
,a={from:t.at(-1)?.to??``,to:``}
;return r(`div`,{class:`weekday`,children:[r(I,{checked:t.length>0,onToggle:()=>n(t.length>0?[]:[on]),children:e}),r(`div`,{class:`admin-rows`,children:[t.length===0&&r(`span`,{class:`soft closed`,children:W(`hours.closed`)}),t.map((s,c)=>r(`div`,{class:`row wrap`,children:[i(s,c,`from`),`–`,i(s,c,`to`),c===0?r(o,{bare:!0,small:!0,icon:u,iconLabel:W(`hours.add`,{day:e}),onClick:()=>n([...t,a])}):r(X,{label:`${e} ${c+1}`,onRemove:()=>n(t.toSpliced(c,1))}),s.to&&s.to<=s.from&&r(`span`,{class:`soft small-text`,children:W(s.to===`00:00`?`hours.midnight`:`hours.nextDay`)})]},c))]})]})}
function un(e){let t=J(e.value).map(String)
,n=_(``)
,i=()=>{n.value&&j(e,[...new Set([...t,n.value])].sort()),n.value=``
}
;return r(`div`,{class:`admin-rows`,children:[r(`ul`,{class:`admin-checks`,children:t.map(n=>r(`li`,{class:`chip`,children:[n,r(X,{label:n,onRemove:()=>j(e,t.toSpliced(t.indexOf(n),1))})]},n))}),r(`div`,{class:`row`,children:[r(`input`,{type:`date`,class:`field fit`,"aria-label":W(`hours.date`),value:n.value,onInput:({currentTarget:e})=>n.value=e.value,onKeyDown:({key:e})=>e===`Enter`&&i()}),r(o,{icon:u,"aria-label":W(`form.addTo`,{label:e.label}),onClick:i,children:W(`form.add`)})]})]})}
var dn=[`tls`,`starttls`,`none`]
,er={imap:{tls:`993`,starttls:`143`,none:`143`},smtp:{tls:`465`,starttls:`587`,none:`25`}}
;function tr(e,{host:t,port:n,encryption:r}){let i=t.trim()
;if(!i||/^(\w+:\/\/|file:)/.test(i))return i||void 0;let a={tls:``,starttls:e===`smtp`?`?tls=required`:``,none:`?tls=none`}[r]
,o=n&&!/:\d+$/.test(i)?`${i}:${n}`:i
;return`${e}${r===`tls`?`s`:``}://${o}${a}`}
function nr({path:e,value:t,label:n,input:i,onChange:a}){let s=e[0]===`imap`?`imap`:`smtp`
,c=_(null)
,l=String(t??``)
;if(R(t)){let e=l.replace(/^\(hidden[^)]*\)\s*(\w+:\/\/)?/,``)
;return r(`div`,{class:`row`,children:[r(`input`,{...i,class:`field stored`,readOnly:!0,value:e||W(`secret.stored`)}),r(o,{"aria-label":W(`secret.replaceLabel`,{label:n}),onClick:()=>a(void 0),children:W(`secret.replace`)})]})}let u=function(e,t){if(!t)return{host:``,port:``,encryption:e===`imap`?`tls`:`starttls`};let[,n,r,i=``,a]=/^(\w+):\/\/([^:/@?]+|\[.+\])(?::(\d+))?\/?(?:\?tls=(none|required))?$/.exec(t)??[]
;if(r&&(n!==`smtp`||a))return{host:r,port:i,encryption:n===`${e}s`?`tls`:a===`none`?`none`:`starttls`}}(s,l)??{host:l,port:``,encryption:`starttls`}
,d=c.value&&c.value.value===t?c.value.server:u
,f=e=>{let t={...d,...e}
;c.value={server:t,value:tr(s,t)},a(c.value.value)
}
;return r(`div`,{class:`admin-rows`,children:[r(`input`,{...i,class:`field`,autocomplete:`off`,spellcheck:!1,placeholder:`${s}.example.com`,value:d.host,onInput:({currentTarget:e})=>f({host:e.value})}),d.host!==t&&r(`div`,{class:`row wrap`,children:[r(`span`,{"aria-hidden":`true`,children:W(`mail.port`)}),r(`input`,{class:`field short`,inputMode:`numeric`,"aria-label":`${n}: ${W(`mail.port`)}`,placeholder:er[s][d.encryption],value:d.port,onInput:({currentTarget:e})=>(e=>f({port:e,encryption:[`tls`,`starttls`].find(t=>er[s][t]===e)??d.encryption}))(e.value.replace(/\D/g,``))}),r(`select`,{class:`field fit`,"aria-label":`${n}: ${W(`mail.encryption`)}`,value:d.encryption,onChange:({currentTarget:e})=>f({encryption:dn[e.selectedIndex]??`tls`}),children:dn.map(e=>r(`option`,{value:e,children:W(`mail.${e}`)},e))})]})]})}
function rr({value:e,input:t,onChange:n}){let i=new Date(String(e))
,a=new Date(i.getTime()-i.getTimezoneOffset()*6e4)
;return r(`input`,{...t,type:`datetime-local`,class:`field fit`,max:`9999-12-31T00:00`,value:a.toJSON()?.slice(0,16)??``,onInput:({currentTarget:e})=>n(new Date(e.value).toJSON()?.replace(`.000`,``))})}
function ir({value:e,input:t,onChange:n}){let i=y(null)
,a=`[${W(`mail.agent`)}]`
,s=()=>n(i.current?.value.replaceAll(a,`{{ agent }}`)||void 0)
,c=()=>{i.current?.setRangeText(a,i.current.selectionStart,i.current.selectionEnd,`end`),i.current?.focus(),s()
}
;return r(`div`,{class:`admin-rows`,children:[r(`textarea`,{...t,ref:i,class:`field`,dir:`auto`,rows:4,value:String(e??``).replace(/\{\{( agent |agent)\}\}/g,a),onInput:s}),r(o,{small:!0,onClick:c,children:W(`mail.agent`)})]})}
var ar=200
;function or({label:e,onSearch:t}){let n=y(void 0)
;return b(()=>()=>clearTimeout(n.current),[]),r(`input`,{type:`search`,class:`field`,dir:`auto`,"aria-label":e,placeholder:e,onInput:({currentTarget:{value:e}})=>{clearTimeout(n.current),n.current=setTimeout(()=>t(e.trim()),ar)
}})}
var sr=20
,cr=[1,2,3,4,5]
;function lr(e,t,n){let i=ot()
,a=_(``)
,o=g(()=>oe(e,{q:a.peek(),limit:sr}),e,`${ee} ${a}`)
,s=f(()=>t,[])
,{entries:c=[],built_in:u=[],total:d=0}=o.data.value??{}
,p=i.entries.value.filter(t=>t.section===e)
,m=(t,n)=>({name:t,label:de({section:e,name:t,values:n})})
,v=h(k)
,y=[...u.map(e=>m(e)),...c.map(({name:e,values:t})=>m(e,t)),...p.map(({name:e,values:t})=>m(e,t))].filter(({name:t})=>!(t=>v.section===e&&v.name===t)(t)&&!p.some(e=>e.name===t&&!e.values))
,b=new Map(y.map(e=>[e.name,e]))
,x=[...new Set([...s,...b.keys(),...t])].map(e=>b.get(e)??m(e))
,C=x.map(e=>(e=>x.some(t=>t!==e&&t.label===e.label))(e)?{...e,label:`${e.label} (${e.name})`}:e)
,w=o.data.value!==null&&C.length===0&&!a.value
;return{options:C,search:r(l,{children:[(d>sr||a.value)&&r(l,{children:[r(or,{label:W(`reference.search`,{label:n}),onSearch:e=>a.value=e}),r(`span`,{class:`soft small-text`,role:`status`,children:W(`reference.found`,{shown:c.length,count:d})})]}),w&&r(`p`,{class:`soft`,children:[W(`reference.none`),` `,r(st,{to:{section:e},children:re(e)})]}),r(S,{text:o.problem.value?te(o.problem.value.details):``})]}),isNone:w}}
function ur({schema:e,value:t,label:n,required:i,input:a,onChange:o,noneLabel:s}){let{options:c,search:l,isNone:u}=lr(e[`x-section`]??``,J(t).map(String),n)
;return r(`div`,{class:`admin-rows`,children:[r(`select`,{...a,class:`field`,value:String(t??``),onChange:({currentTarget:e})=>o(e.value||void 0),children:[r(`option`,{value:``,children:s??W(i?`form.choose`:`form.none`)}),c.map(({name:e,label:t})=>r(`option`,{value:e,children:t},e))]}),!(s&&u)&&l]})}
function dr(e){let{schema:t,value:n,label:i}=e
,a=J(n??B(t)).map(String)
,{options:o,search:s}=lr(V(t)[`x-section`]??``,a,i)
;return r(`div`,{class:`admin-rows`,children:[s,r(`div`,{class:`admin-checks`,children:o.map(({name:t,label:n})=>r(I,{checked:a.includes(t),onToggle:()=>j(e,ct(a,t)),children:n},t))})]})}
function ei({value:e,base:t,label:n,onChange:i}){let{options:a,search:o}=lr(`skill`,Object.keys(Y(e)),n)
,s=(n,r)=>{let a=G(e,n,r)
;i(Q(a)&&!P(t,{})?void 0:a)
}
;return r(`div`,{class:`admin-rows`,children:[o,a.map(({name:t,label:n})=>{let i=Z(e,t)
;return r(`div`,{class:`row skill`,children:[r(I,{checked:i!==void 0,onToggle:()=>s(t,i===void 0?1:void 0),children:n}),i!==void 0&&r(`select`,{class:`field fit`,"aria-label":W(`skill.levelOf`,{skill:n}),value:String(Number(i)),onChange:({currentTarget:e})=>s(t,Number(e.value)),children:cr.map(e=>r(`option`,{value:e,children:W(`skill.level`,{level:e})},e))})]},t)})]})}
var ti=[`created`,`message`,`queued`,`assigned`,`joined`,`left`,`closed`,`concluded`,`note`]
;function ni({schema:e,path:t,value:n,base:i,input:a,onChange:o}){let s=c()
,u=e[`x-kind`]===`integer`
,d=t[0]===`zone`?Intl.supportedValuesOf(`timeZone`):t[0]===`events`?ti:[]
,f={...a,class:`field ${u?`short`:``}`,dir:`auto`,value:String(n??``),placeholder:String(e.default??``),onInput:({currentTarget:{value:e}})=>o(u&&/^(0|-?[1-9]\d{0,14})$/.test(e)?Number(e):e||void 0)}
;return t.at(-1)===`parameters`?r(`textarea`,{rows:10,spellcheck:!1,...f}):[`prompt`,`signature`,`text`].includes(t.at(-1)??``)||String(i).includes(`
`)?r(`textarea`,{rows:4,...f}):d.length===0?r(`input`,{autocomplete:`off`,...f}):r(l,{children:[r(`input`,{autocomplete:`off`,list:s,...f}),r(`datalist`,{id:s,children:d.map(e=>r(`option`,{value:e},e))})]})}
function ri({schema:e,value:t,base:n,input:i,onChange:a}){return e.default===void 0?r(`select`,{...i,class:`field`,value:t===void 0?``:String(q(t)),onChange:({currentTarget:e})=>a(e.value?q(e.value):void 0),children:[r(`option`,{value:``,children:W(`form.default`)}),r(`option`,{value:`true`,children:W(`value.yes`)}),r(`option`,{value:`false`,children:W(`value.no`)})]}):r(`input`,{...i,type:`checkbox`,class:`toggle`,checked:q(t??e.default),onChange:({currentTarget:{checked:t}})=>a(t===q(n??e.default)?n:t)})}
function ii({schema:e,value:t,base:n,required:i,input:a,onChange:o}){let s=t=>String(t??e.default??``).trim().toLowerCase()
;return r(`select`,{...a,class:`field`,value:s(t),onChange:({currentTarget:{value:e}})=>o(e===s(n)?n:e||void 0),children:[e.default===void 0&&r(`option`,{value:``,children:W(i?`form.choose`:`form.default`)}),z(e).map(e=>r(`option`,{value:e,children:N(e)},e))]})}
function ai({schema:e,path:t,value:n,label:i,input:a,onChange:o}){let s=ce(e[`x-kind`])
,c=ue(e.default,s)
,l=_(null)
,u=ue(n,s)
,d=/keep$|period$/.test(t.at(-1)??``)
,{text:f,unit:p}=l.value&&l.value.value===n?l.value:{text:String(u?.count??n??``),unit:(u??c)?.unit??s[d?0:2]}
,m=s.filter((e,t)=>e===p||L.value||t<(d?2:4))
,h=(e,t)=>{l.value={text:e,unit:t,value:ae(e,t,s)},o(l.value.value)
}
;return r(`div`,{class:`row`,children:[r(`input`,{...a,class:`field short`,inputMode:`decimal`,autocomplete:`off`,value:f,placeholder:c?.unit===p?String(c.count):``,onInput:({currentTarget:e})=>h(e.value,p)}),r(`select`,{class:`field fit`,"aria-label":W(`form.unit`,{label:i}),value:p.symbol,onChange:({currentTarget:e})=>h(f,m[e.selectedIndex]??p),children:m.map(({symbol:e,name:t})=>r(`option`,{value:e,children:le(t,5).find(({type:e})=>e===`unit`)?.value},e))})]})}
function oi(e){let{schema:t,value:n,base:i,onChange:a}=e
,[o=``]=z(t.anyOf?.[1])
,s=e=>String(e).trim().toLowerCase()===o
;return r(`div`,{class:`row wrap`,children:[r(ai,{...e,schema:{...t.anyOf?.[0],default:t.default},value:s(n)?void 0:n}),r(`label`,{class:`admin-check`,children:[r(`input`,{type:`checkbox`,checked:s(n),onChange:({currentTarget:{checked:e}})=>a(e?o:s(i)?void 0:i)}),N(o)]})]})}
var si=()=>`whsec_${btoa(String.fromCharCode(...crypto.getRandomValues(new Uint8Array(32))))}`
;function ci({schema:e,path:t,value:n,base:a,label:s,required:c,input:l,onChange:u}){let d=y(null)
,f=_(!1)
,p=_(!1)
;if(m(()=>{f.value&&d.current?.querySelector(`.field`)?.focus()
},[f.value]),R(n)&&!f.value){let e=String(n).replace(/^\(hidden[^)]*\)\s*/,``)
;return r(`div`,{class:`row`,children:[r(`input`,{...l,class:`field stored`,readOnly:!0,value:e?`${e}/…`:W(`secret.stored`)}),r(o,{"aria-label":W(`secret.replaceLabel`,{label:s}),onClick:()=>f.value=!0,children:W(`secret.replace`)}),!c&&r(o,{bare:!0,"aria-label":W(`form.removeLabel`,{label:s}),onClick:()=>u(void 0),children:W(`form.remove`)})]})}let h=e.description??``
,g=/\bPEM\b|JSON key|\.p8/.test(h)
,b=g||$(n)||[`url`,`upstream`].includes(t.at(-1)??``)
,x={...l,class:`field`,spellcheck:!1,value:R(n)?``:String(n??``),placeholder:R(n)?W(`secret.unchanged`):``,onInput:({currentTarget:e})=>u(e.value||(f.value?a:void 0))}
,S=()=>{p.value=!0,u(si())
}
;return r(`div`,{class:`row`,ref:d,children:[g?r(`textarea`,{rows:3,...x}):b||p.value?r(`input`,{autocomplete:`off`,...x}):r(`input`,{type:`password`,autocomplete:`new-password`,...x}),!b&&r(o,{bare:!0,icon:p.value?v:i,iconLabel:W(p.value?`secret.hide`:`secret.show`),onClick:()=>p.value=!p.value}),h.includes(`whsec_`)&&r(o,{onClick:S,children:W(`secret.generate`)})]})}
function li(e){let{schema:t,value:n,base:i,label:a,input:s,onChange:c}=e
,l=J(n)
,u=J(i)
,f=l.length>0?l:[``]
;return r(`div`,{class:`admin-rows`,children:[f.map((n,r)=>d(ci,{...e,key:f.length-r,schema:{...V(t),description:t.description},value:n,base:u[r-(f.length-u.length)],required:e.required&&f.length===1,label:r===0?a:W(`secret.previous`,{label:a}),input:r===0?s:{"aria-label":W(`secret.previous`,{label:a})},onChange:e=>{let t=e===void 0?f.toSpliced(r,1):f.with(r,e)
;c(t.length>1||Array.isArray(i)?t:t[0])
}})),u.length===1&&l.length===1&&r(o,{small:!0,onClick:()=>c([``,...u]),children:W(`secret.rotate`)})]})}
function ui({value:e,onChange:t}){let n=ot()
,{busy:i,error:a,run:s}=p(te)
,c=e===void 0?`key.none`:R(e)?`key.stored`:`key.new`
;return r(`div`,{class:`admin-rows`,children:[r(`p`,{role:`status`,children:W(c)}),r(o,{disabled:i.value,onClick:()=>void s(async()=>t(await n.generateKey())),children:W(`key.generate`)}),r(S,{text:a.value})]})}
function di(e,t){return t.at(-1)===`key_sha256`?!1:U(e)||![`list`,`map`,`named`,`tables`].includes(e[`x-kind`]??``)}
function M(e){let{section:t,controls:n}=h(k)
,{schema:i,path:a}=e
,o=n?.[a.join(`.`)]
;if(o)return r(o,{...e});let s=`${t}.${a.join(`.`)}`
;if(s===`hours.open`)return r(cn,{...e});if(s===`hours.closed`)return r(un,{...e});if(s===`key.key_sha256`)return r(ui,{...e});if([`mail.smtp`,`channel.smtp`,`channel.imap`].includes(s))return r(nr,{...e});if(s===`channel.since`)return r(rr,{...e});if(s===`channel.signature`)return r(ir,{...e});if(U(i))return i[`x-kind`]===`list`?r(li,{...e}):r(ci,{...e});switch(i[`x-kind`]){case`boolean`:return r(ri,{...e});case`choice`:return r(ii,{...e});case`duration`:case`size`:return r(ai,{...e});case`either`:return r(oi,{...e});case`localized`:return r(nn,{...e});case`reference`:return r(ur,{...e});case`list`:return r(ea,{...e});case`map`:return a.at(-1)===`skills`?r(ei,{...e}):r(dt,{...e});case`named`:return r(dt,{...e});case`tables`:return r(en,{...e});default:return r(ni,{...e})}}
function ea(e){let t=V(e.schema)[`x-kind`]
;return r(t===`reference`?dr:t===`choice`?lt:ut,{...e})}
var ta=`basics`
,na=`advanced`
,ra=8
,ia=256
;function aa(e,t){let n=e[`x-groups`]
,r=!n||t.length<=ra
,i=({name:t})=>t===e[`x-tag`]
,a=e=>i(e)?-1:e.schema[`x-position`]??ia
,o=t.toSorted((e,t)=>a(e)-a(t))
;return[...new Set([ta,...n??[],na])].map(e=>({name:e,keys:o.filter(t=>(r||t.required||i(t)?ta:t.schema[`x-group`]??na)===e)})).filter(e=>e.keys.length>0)}
function n(e,t){let n=({schema:e})=>!e[`x-secret`]&&![`secret`,`localized`,`named`,`table`,`tables`].includes(e[`x-kind`]??``)
;return aa(e,t).flatMap(e=>e.keys.filter(({schema:t})=>e.name===`basics`||t[`x-kind`]===`reference`)).filter(e=>!e.ofVariant&&n(e)&&![`title`,`nick`,`email`].includes(e.name)).slice(0,4)}
function sa(e,t){let{section:n,field:r=``}=rn.value
;return n===e&&`${r}.`.startsWith(`${t.join(`.`)}.`)&&rn.value}
function E({schema:e,path:t,value:n,base:i,only:a,onChange:o}){let{section:s,isNew:c,errors:l}=h(k)
,u=F(e,n)
,d=({name:e})=>D(l,[...t,e],!0).length>0
,f=({name:t})=>t===`url`&&K(e,n)?.title===`knowledge`
,p=e=>a?a.includes(e.name):!(ne(s,[...t,e.name])||f(e))||d(e)
,m=(t,r)=>{let i=G(n,t,r)
;o((K(e,i)===K(e,n)?[]:u.filter(e=>e.ofVariant&&e.name!==t)).reduce((e,t)=>G(e,t.name,void 0),i))
}
,g=({name:a,schema:o,required:s},c,l)=>r(da,{schema:a===e[`x-tag`]?ca(o,K(e,n)):o,path:[...t,a],value:Z(n,a),base:Z(i,a),required:s,isAlone:l.length===1,onChange:e=>m(a,e)},a)
,_=({name:e})=>!c&&!P(Z(n,e),Z(i,e))
,v=({name:e,keys:n})=>{let i=n.map(e=>sa(s,[...t,e.name])).find(Boolean)
,a=n.map(e=>se(s,[...t,e.name])).filter(t=>t!==H(e))
,o=i||n.find(d)?.name||n.some(_)||e===`appearance`
;return r(at,{title:H(e),summary:a.join(` · `),reveal:o,children:r(`div`,{class:`admin-fields`,children:n.map(g)})},`#${e}`)}
,y=aa(e,u.filter(p))
;return r(`div`,{class:`admin-fields`,children:y.flatMap(e=>e.name===`basics`?e.keys.map(g):v(e))})}
var ca=(e,t)=>({...e,"x-description":t?.[`x-description`]})
;function la({id:e,schema:t,path:n,hasFields:i}){let{section:a,name:o,errors:s,warnings:c}=h(k)
,l=D([...s,...c],n,!i)
;return r(`div`,{id:e,class:`admin-notes`,children:[et(l).map(e=>r(`p`,{class:s.includes(e)?`error`:`warning`,children:[r(oa,{size:`small`}),r(nt,{text:e.message,section:a,name:o,path:n})]},e.message)),r(it,{section:a,path:n,schema:t}),l.some(rt)&&r(`p`,{class:`soft`,children:W(`secret.plain`)}),(t[`x-level`]??0)>O.value&&r(`p`,{children:W(`form.level`,{level:t[`x-level`]??0})})]})}
var ua
;for(let e
 of[`keydown`,`pointerdown`,`input`])addEventListener(e,()=>ua=rn.peek(),!0);
function da({isAlone:e,...t}){let{section:n,isNew:i,errors:a,inherited:o}=h(k)
,s=Z(o,t.path.join(`.`))
,l=s===void 0?t:{...t,schema:{...t.schema,default:s}}
,{schema:u,path:d,value:f,base:p,required:m,onChange:g}=l
,_=c()
,v=sa(n,d)
,x=function(e){let t=y(null)
;return b(()=>{let n=t.current
;e&&e!==ua&&n&&!n.querySelector(`.linked`)&&(n.scrollIntoView({block:n.offsetHeight>innerHeight/2?`start`:`center`}),(n.querySelector(`input, select, textarea, button`)??n).focus({preventScroll:!0}))
},[e]),t}(v)
,S=se(n,d)
,C=u[`x-kind`]
,w=!P(f,p)
,T=C===`table`||C===`tables`||C===`named`
,$=D(a,d,!0).length>0
,B=r(la,{id:`${_}-notes`,schema:u,path:d,hasFields:T})
;if(C===`table`){let t=r(E,{...l,onChange:e=>g(Q(e)&&!P(p,{})?void 0:e)})
;return r(`div`,{ref:x,children:e?t:r(at,{title:S,reveal:v||w||$,children:[B,t]})})}let J=di(u,d)
,K=J?`label`:`span`
,O={"aria-describedby":`${_}-notes`}
,V=J?{}:{role:`group`,"aria-labelledby":`${_}-label`,...O}
,F=w&&!i&&!T
,Y=[`admin-field`,T&&`wide`,F&&`changed`,v&&`linked`].filter(Boolean).join(` `)
;return r(`div`,{ref:x,class:Y,tabIndex:v?-1:void 0,"data-key":d.join(`.`),...V,children:[r(`div`,{class:e&&S===H(u[`x-group`]??``)&&!L.value?`unseen`:`name`,children:[r(K,{id:`${_}-label`,...J&&{for:_},children:S}),L.value&&r(`code`,{class:`soft`,children:d.at(-1)}),m&&r(`span`,{class:`soft small-text`,children:W(`form.required`)})]}),r(`div`,{children:[r(`div`,{class:`control`,children:r(M,{...l,label:S,input:{id:_,...O,"aria-invalid":$||void 0}})}),F&&r(`p`,{class:`was`,children:U(u)&&p!==void 0?W(`form.wasSecret`):W(`form.was`,{value:ie(u,p)})}),B]})]})}
export{ri as a,or as c,nn as d,X as f,D as g,k as h,di as i,I as l,ct as m,n,ur as o,j as p,M as r,dr as s,E as t,tn as u};
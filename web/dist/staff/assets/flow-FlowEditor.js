import{$r as e,Et as t,Ft as n,Ht as r,I as i,Jn as a,Mt as o,Nr as s,Or as c,Qr as l,Qt as u,Rr as d,Rt as f,Sn as p,Tn as m,Tt as h,Vr as g,Xr as _,Xt as v,Zr as y,Zt as b,_n as x,_t as S,bn as C,cn as ee,dn as w,gn as T,gt as te,jt as ne,ni as E,pt as D,sn as O,ti as re,tn as ie,vr as ae,yr as oe,yt as se}from"./shared.js";import{c as ce,i as le,m as k,p as A,r as ue,u as de}from"./Fields.js";import{B as et,W as tt,X as j,_ as nt,a as rt,at as M,et as it,f as at,g as ot,lt as st,nt as N,x as ct}from"./words.js";import{i as lt,r as ut}from"./catalog.js";import{a as P,c as dt}from"./Link.js";import{t as F}from"./Notice.js";import{C as en,D as tn,E as I,O as nn,S as rn,T as L,_ as an,a as on,b as sn,c as R,d as cn,f as ln,g as un,h as z,k as B,l as V,m as dn,o as er,p as tr,r as H,s as U,t as nr,u as rr,v as W,w as G,y as K}from"./templates.js";import{t as ir}from"./Tile.js";import{a as ar,c as q,i as or,l as sr,n as cr,o as lr,r as ur,s as dr,t as ei}from"./edit.js";import{r as ti,t as ni}from"./Fold.js";import{r as J}from"./NewEntry.js";var ri={say:o,ask:u,queue:b,pass:x,close:n,bot:ne,set:T,wait:f,call:v,mail:ie}
,ii=20
,ai=28
,oi=7
,si=22
,ci=42
,li=12
;function ui(e){let t=[]
,n=[]
,r=e.map(([e,t],n)=>({index:n,low:Math.min(e,t),high:Math.max(e,t)}))
;for(let{index:e,low:i,high:a}
of r.sort((e,t)=>e.high-e.low-(t.high-t.low))){let r=t.findIndex(e=>e.every(([e,t])=>t<i||e>a))
,o=r<0?t.length:r
;t[o]=[...t[o]??[],[i,a]],n[e]=o
}return n}
function di(e){let t=ci
,n=[`M120 0v${t-1}`]
,r=[...e,void 0].map((r,i)=>{let a=r?en(e,i):[]
,o=r&&!(`next`in r)&&W(r)!==`queue`
,s=a.find(({kind:e})=>e===`next`&&o)
,c=a.filter(e=>e!==s)
,l=r?1+Number(`if`in r)+Number(W(r)!==`pass`):1
,u={step:r,top:t,height:14+ii*l+ai*c.length,exits:c,down:s}
,d=s?ci:si
;return a.some(({to:e})=>e===i+1)&&n.push(`M120 ${t+u.height}v${d-1}`),t+=u.height+d,u})
,i=r.flatMap(e=>e.exits.flatMap(({from:t,to:n},i)=>{let[a,o]=[r[n],e.top+e.height-ai*(e.exits.length-i-.5)]
;return a&&n!==t+1?[[o,a.top+oi+ii/2]]:[]}))
,a=ui(i)
,o=e=>258+li*e
,s=i.map(([e,t],n)=>`M240 ${e}H${o(a[n]??0)}V${t}H242`)
;return{boxes:r,arrows:[...n,...s],width:o(Math.max(2,...a))+4,height:t-si+1}}
var Y=({label:e,onClick:t})=>m(`button`,{type:`button`,class:`flow-add`,"aria-label":e,title:e,onClick:t,children:m(O,{size:`small`})})
;function ea(e){let{steps:t}=e.flow
,{boxes:n,arrows:r,width:i,height:a}=di(t)
;return m(`div`,{class:`admin-diagram`,dir:`ltr`,style:{width:`${i}px`,height:`${a}px`,"--box":`240px`},children:[m(`svg`,{width:i,height:a,"aria-hidden":`true`,children:[m(`marker`,{id:`arrow`,viewBox:`0 0 8 8`,refX:`7`,refY:`4`,markerWidth:`7`,markerHeight:`7`,orient:`auto`,children:m(`path`,{d:`M1 1l6 3-6 3`})}),r.map(e=>m(`path`,{d:e,"marker-end":`url(#arrow)`},e))]}),m(Y,{label:B(`add.first`),onClick:()=>e.onAdd(rn(t,-1))}),m(`ol`,{"aria-label":B(`diagram`),children:n.map((n,r)=>m(`li`,{class:n.step?L(t,r)?`after`:``:`flow-end`,style:{top:`${n.top}px`,height:`${n.height}px`},children:n.step?m(ta,{...e,...n,step:n.step,index:r}):B(`end`)},r))})]})}
function ta({flow:e,step:t,index:n,exits:r,down:i,selected:a,reached:o,hasError:s,onSelect:c,onAdd:l}){let u=s(n)?p:ri[W(t)]
,[d,f]=[n+1,z(e,t)]
,h=`if`in t&&B(`if`,{condition:er(e).get(String(t.if))??String(t.if)})
,g=t=>t<0?`?`:t===e.steps.length?B(`end`):t+1
;return m(E,{children:[m(`button`,{type:`button`,class:`flow-step`,"aria-current":n===a,onClick:()=>c(n),children:[m(`span`,{class:`row ${s(n)?`flow-error`:``}`,children:[m(u,{size:`small`}),m(`b`,{class:`grow cut`,children:`${d}. ${V(t)}`}),s(n)?m(`span`,{children:B(`hasError`)}):o===I(t)?m(`span`,{class:`flow-reached`,children:B(`reached`)}):L(e.steps,n)&&m(`span`,{class:`soft`,children:B(`afterChat`)})]}),h&&m(`span`,{class:`cut soft`,title:h,children:h}),m(`span`,{class:`cut`,dir:`auto`,title:f,children:f})]}),r.map(e=>m(`div`,{class:`flow-exit`,children:[m(`span`,{class:`grow cut`,children:U(t,e)}),` `,m(`span`,{class:`soft`,children:[`→ `,g(e.to)]}),e.kind!==`closed`&&m(Y,{label:B(`add.branch`,{number:d,branch:U(t,e)}),onClick:()=>l(e)})]},`${e.kind} ${e.result}`)),i&&m(Y,{label:B(`add.after`,{number:d}),onClick:()=>l(i)})]})}
var X=()=>et(ct(`flow`))
,Z=e=>R(`key.${e}`)??ae(e)
;function na({select:e,instead:t}){let{errors:n,warnings:r}=_(A)
,i=e=>e.startsWith(`has no action`)?B(`noTarget`):S(e).replace(/`(\w+)`/g,(e,t)=>`“${R(`key.${t}`)??t}”`)
;return e([...n,...r]).map(e=>m(`p`,{class:n.includes(e)?`error`:`warning`,children:[m(p,{size:`small`}),t??m(ti,{text:i(e.message),lang:te(e.message)})]},e.message))}
function Q({index:t,step:n,name:r,isGroup:i,children:a}){let o=e()
,s=e=>k(e,[String(t+1),r],!0)
,c=s(_(A).errors).length>0
,[l,u]=[{"aria-describedby":`${o}-notes`},R(`help.${r}`)]
;return m(`div`,{class:`admin-field wide`,...i&&{role:`group`,"aria-labelledby":`${o}-label`,...l},children:[i?m(`span`,{id:`${o}-label`,children:Z(r)}):m(`label`,{for:o,children:Z(r)}),m(`div`,{children:[a({id:o,...l,"aria-invalid":c||void 0}),m(`div`,{id:`${o}-notes`,class:`admin-notes`,children:[m(na,{select:s,instead:n[r]===``?B(`required`):void 0}),u&&m(`p`,{children:u})]})]})]})}
var ra={save:`customer.`,set:`system.`,keep:`system.`}
,ia=/^(customer|staff|system)\.|^(disposition|idle_(alert|close)_after)$/
,aa=(e,t)=>it(e)?Object.fromEntries(Object.entries(e).map(([e,n])=>[t(e),n])):t(String(e))
;function oa(e){let{flow:t,index:n,step:r,name:i,onChange:a}=e
,[o,s]=[tt(X(),[i]),[String(n+1),i]]
,[c=``,l,u]=[ra[i],r[i],rr(t.steps)]
,d=e=>e.startsWith(c)&&f(e.slice(c.length))===e?e.slice(c.length):e
,f=e=>ia.test(e)&&(i!==`save`||e.includes(`.`))?e:c+e
,p=l===void 0?void 0:cn(c?aa(l,d):l,t.steps)
,h=e=>{let t=M(r,i,e===void 0?void 0:ln(c?aa(e,f):e,[...u]))
,n=W(r)
;a(W(t)===n?t:{...t,[n]:n===`set`?{}:``})
}
,g=e=>{let t=(t=``)=>`${String(t).trimEnd()} ${e}`.trimStart()
;h(it(p)?Object.fromEntries(Object.entries(p).map(([e,n])=>[e,t(n)])):t(p))
}
,_=Z(i)
;return m(Q,{...e,isGroup:!le(o,s),children:e=>m(`div`,{class:`admin-rows flow-control`,children:[m(ue,{schema:o,path:s,value:p,base:void 0,label:_,required:i===W(r),input:e,onChange:h}),(o[`x-kind`]===`localized`||i===`mail`)&&m(`select`,{class:`field fit quiet`,"aria-label":B(`placeholder.label`,{label:_}),value:``,onChange:({currentTarget:e})=>g(e.value),children:[m(`option`,{value:``,children:B(`placeholder`)}),[...u.keys()].map(e=>m(`option`,{children:e},e))]})]})})}
var $=`?`
;function sa(e){let{flow:t,step:n,onChange:r}=e
,[i,a]=[er(t),String(n.if??``)]
,o=g(!1)
,s=o.value||a!==``&&!i.has(a)
,c=(e,t)=>{o.value=t,r(M(n,`if`,e||void 0))
}
;return m(Q,{...e,name:`if`,children:e=>m(`div`,{class:`admin-rows`,children:[m(`select`,{...e,class:`field`,value:s?$:a,onChange:({currentTarget:{value:e}})=>c(e===$?a:e,e===$),children:[m(`option`,{value:``,children:B(`if.always`)}),[...i].map(([e,t])=>m(`option`,{value:e,children:B(`if`,{condition:t})},e)),m(`option`,{value:$,children:B(`if.custom`)})]}),s&&m(`input`,{class:`field`,"aria-label":B(`if.custom`),spellcheck:!1,value:a,onInput:({currentTarget:e})=>c(e.value,!0)})]})})}
var ca=20
,la=40
,ua=e=>e.length>la?`${e.slice(0,la)}…`:e
;function da({flow:e,index:t,step:n,result:r,onChange:i}){let{steps:a}=e
,o=r===void 0?n.next:j(n.on,r)
,s=nn(a,t)
,c=r===void 0?U(n,rn(a,t)):tr(n,r)
,l=sn(n)?`jump.askAgain`:t+1<a.length?`jump.below`:`end`
;return m(`label`,{class:`flow-jump`,children:[m(`span`,{dir:`auto`,children:c}),m(`select`,{class:`field`,value:String(o??``),onChange:({currentTarget:e})=>i(sr(n,r,e.value||void 0)),children:[m(`option`,{value:``,children:B(r===void 0?l:`jump.none`)}),o!==void 0&&!s.includes(G(a,o))&&m(`option`,{children:String(o)}),s.map(t=>{let n=a[t]??{}
;return m(`option`,{value:I(n),children:[`${t+1}. ${V(n)}`,ua(z(e,n))].filter(Boolean).join(`: `)},t)})]})]})}
function eo(e){let{step:t}=e
,n=g(``)
,r=g([])
,i=new Set([...K(t),...tn(t),...r.value])
,a=()=>{r.value=[...r.value,n.value.trim()].filter(Boolean),n.value=``
}
;return m(Q,{...e,name:`next`,isGroup:!0,children:()=>m(`div`,{class:`admin-rows`,children:[[...i].map(t=>m(da,{...e,result:t},t)),m(da,{...e}),W(t)===`bot`&&m(`div`,{class:`flow-custom`,children:[m(`label`,{class:`labelled grow`,children:[m(`span`,{class:`soft`,children:B(`jump.custom`)}),m(`input`,{class:`field`,value:n.value,onInput:({currentTarget:e})=>n.value=e.value,onKeyDown:({key:e})=>e===`Enter`&&a()})]}),m(h,{icon:O,iconLabel:B(`jump.add`),onClick:a})]})]})})}
function to(e){let{step:t,onChange:n}=e
,r=K(t).map(e=>({text:e,target:j(t.on,e)}))
,i=g(r)
,a=N(q(t,i.value),t)?i.value:r
,o=e=>{i.value=e,n(q(t,e))
}
,s=a.at(-1)?.text===``||a.length>=ca?a:[...a,{text:``}]
;return m(Q,{...e,name:`choices`,isGroup:!0,children:()=>m(`div`,{class:`admin-rows`,children:s.map((e,t)=>m(`div`,{class:`row`,children:[m(`input`,{class:`field`,dir:`auto`,"aria-label":B(`answer`,{number:t+1}),placeholder:B(`answer.new`),value:e.text,onInput:({currentTarget:n})=>o(a.toSpliced(t,1,{...e,text:n.value}))}),e.text&&m(de,{label:e.text,onRemove:()=>o(a.toSpliced(t,1))})]},t))})})}
var no=[`choices`,`expect`,`save`,`announce`,`add_tags`,`send`,`keep`,`subject`]
,ro=[`step`,`if`,`on`,`next`]
;function io(e){let t=X().anyOf?.find(({title:t})=>t===W(e))
,n=t=>t===`within`&&tn(e).length===0||t===`expect`&&K(e).length>0
;return[t,X()].flatMap(e=>e?.[`x-order`]??[]).filter(t=>!ro.includes(t)&&(t in e||!n(t)))}
function ao({flow:e,index:t,onChange:n}){let{steps:r}=e
,i=r[t]??{}
,a=g(i).value
,[o,s]=[W(i),io(i)]
,c={flow:e,index:t,step:i,onChange:e=>n(r.with(t,e))}
,l=s.filter(e=>e===o||no.includes(e)||e in a)
,u=e=>e===`choices`?m(to,{...c},e):m(oa,{...c,name:e},e)
,d=({key:e=``})=>{let[n,r=``]=e.split(`.`)
;return n===String(t+1)&&![...s,`if`,`next`].includes(r)}
,f=e=>({disabled:!r[e]||[i,r[e]].some(e=>I(e)===`closed`),onClick:()=>n(r.toSpliced(t,1).toSpliced(e,0,i),e)})
;return m(E,{children:[m(`div`,{class:`row flow-head`,children:[m(`h2`,{id:`flow-step-title`,class:`grow`,tabIndex:-1,children:`${t+1}. ${V(i)}`}),m(h,{bare:!0,small:!0,icon:C,iconLabel:B(`moveUp`),...f(t-1)}),m(h,{bare:!0,small:!0,icon:C,class:`flow-down`,iconLabel:B(`moveDown`),...f(t+1)}),m(h,{bare:!0,small:!0,disabled:r.length===1,onClick:()=>n(ar(r,t),Math.max(0,t-1)),children:B(`remove`)})]}),m(`div`,{class:`admin-notes`,children:m(na,{select:e=>e.filter(d)})}),m(`div`,{class:`admin-fields`,children:[l.map(u),m(sa,{...c,onChange:`if`in i?c.onChange:e=>n(dr(r.with(t,e),t))}),o!==`close`&&m(eo,{...c}),m(ni,{title:B(`more`),reveal:!1,children:[s.filter(e=>!l.includes(e)).map(u),I(i)!==`closed`&&m(oo,{flow:e,index:t,onChange:n})]})]})]})}
function oo({flow:{steps:e},index:n,onChange:r}){let i=g(I(e[n]))
,a=t=>t!==``&&t!==`closed`&&[-1,n].includes(G(e,t))
,o=t=>{i.value=t,a(J(`flow`,t))&&r(lr(e,n,J(`flow`,t)))
}
,s=a(J(`flow`,i.value))?void 0:B(`nameTaken`)
;return m(t,{label:B(`key.step`),value:i.value,error:s,onInput:({currentTarget:e})=>o(e.value)})}
function so({flow:e,selected:t,reached:n,onChange:r}){let{steps:i}=e
,{errors:a}=_(A)
,o=g(null)
,s=g(0)
,[c,u]=[Math.min(t.value,i.length-1),o.value]
;l(()=>{s.value!==0&&(document.querySelector(`.flow-step[aria-current=true]`)?.scrollIntoView({block:`nearest`}),document.getElementById(`flow-step-title`)?.focus())
},[s.value]);
let d=e=>{t.value=e,s.value+=1
}
,f=(e,t)=>{r(e,t!==void 0),t!==void 0&&d(t)
}
,p=u===`closed`||u!==null&&L(i,u.from)
,v=(e,t)=>{let n=e===`closed`?{...t,step:an}:or(i,t)
,r=e===`closed`?[...i,n]:ur(i,e,n,H(p))
,a=G(r,I(n))
;o.value=null;
let s=W(n)===`pass`?cr(r,a,H(p)):dr(r,a)
;f(ei(s,a,H(p)),a)
}
;return m(E,{children:[m(`div`,{class:`flow-picture`,children:[m(ea,{flow:e,selected:c,reached:n,hasError:e=>k(a,[String(e+1)],!0).length>0,onSelect:d,onAdd:e=>o.value=e}),G(i,`closed`)<0&&m(h,{small:!0,bare:!0,icon:O,onClick:()=>o.value=`closed`,children:B(`add.afterChat`)})]}),m(`section`,{class:`flow-form`,"aria-labelledby":`flow-step-title`,children:m(ao,{flow:e,index:c,onChange:f},`${s.value} ${c}`)}),u&&m(se,{title:B(`add`),onClose:()=>o.value=null,children:m(`div`,{class:`admin-choice-tiles`,children:un.filter(e=>!p||![`bot`,`close`].includes(e)).map(t=>{let n=on(t,e)
,r=!n&&R(`needs.${t}`)||B(`action.${t}.detail`)
;return m(ir,{icon:ri[t],title:B(`action.${t}`),detail:r,onSelect:n&&(()=>v(u,n))},t)})})})]})}
function co({text:e,onChange:t}){let{errors:n,warnings:r}=_(A)
,i=y(null)
,a=e.split(`
`)
,o=e=>{let t=a.slice(0,e-1).reduce((e,t)=>e+t.length+1,0)
;i.current?.focus({preventScroll:!0}),i.current?.setSelectionRange(t,t+(a[e-1]?.length??0)),i.current?.previousElementSibling?.children[e-1]?.scrollIntoView({block:`nearest`})
}
,s=[...n,...r]
,c=e=>e?n.includes(e)?`error`:`warning`:``
;return m(`div`,{class:`flow-wide`,children:[m(`div`,{class:`editor`,dir:`ltr`,children:[m(`div`,{class:`numbers`,"aria-hidden":`true`,children:a.map((e,t)=>m(`div`,{class:c(s.find(({line:e})=>e===t+1)),children:t+1},t))}),m(`textarea`,{ref:i,"aria-label":B(`text`),"aria-describedby":`flow-findings`,"aria-invalid":n.length>0||void 0,wrap:`off`,spellcheck:!1,autocapitalize:`off`,rows:a.length+1,value:e,onInput:({currentTarget:e})=>t(e.value)})]}),m(`div`,{id:`flow-findings`,class:`admin-notes`,children:s.map((e,t)=>m(`p`,{class:c(e),children:[e.line!==void 0&&m(`button`,{type:`button`,onClick:()=>o(e.line??1),children:B(`line`,{line:e.line})}),m(`span`,{lang:te(e.message),children:oe(S(e.message))})]},t))})]})}
var lo=e=>t=>{t.preventDefault();
let n=t.currentTarget
,r=[...new FormData(n)].map(([e,t])=>[e,String(t).trim()])
;e(Object.fromEntries(r.filter(([,e])=>e)),n)
}
;function uo(){let e=new Date
;for(;e.getUTCDay()%6==0;)e.setUTCDate(e.getUTCDate()+1);
return`${e.toISOString().slice(0,10)}T12:00`}
function es({catalog:e,onStart:n}){let r=e(`service`).map(({name:e,title:t})=>({value:e,label:t}))
,i=[...new Set([d.value.slice(0,2),...s])]
;return r.length===0?m(`p`,{class:`soft`,children:B(`needs.service`)}):m(`form`,{class:`admin-rows`,onSubmit:lo(({service:e,unstaffed:t,signedIn:r,...i})=>n({service:e,unstaffed:!!t,begin:r?{...i,identity:`trial`}:i})),children:[m(`p`,{class:`soft`,children:B(`trial.help`)}),m(h,{type:`submit`,children:B(`trial.start`)}),m(`details`,{children:[m(`summary`,{children:B(`trial.circumstances`)}),m(`div`,{class:`admin-rows`,children:[r.length>1&&m(t,{name:`service`,label:B(`trial.service`),choices:r,emptyLabel:B(`trial.anyService`)}),m(t,{name:`at`,type:`datetime-local`,label:B(`trial.at`),defaultValue:uo()}),m(t,{name:`customer`,label:B(`var.nick`),defaultValue:`Maria`}),m(t,{name:`contact.email`,label:B(`var.contact.email`)}),m(t,{name:`customer.language`,label:B(`trial.language`),choices:i.map(e=>({value:e,label:c(e)}))}),[`signedIn`,`unstaffed`].map(e=>m(`label`,{class:`admin-check`,children:[m(`input`,{type:`checkbox`,name:e}),B(`trial.${e}`)]},e))]})]})]})}
function ts({trial:{entries:e,possible:n,expected_values:r},onAct:i}){let a=n.includes(`say`)
,o=e.findLast(({kind:e,choices:t})=>t.length>0||e!==`message`)
,s=e=>lo((t,n)=>{let r=e(t)
;r&&i(r),n.reset()
})
,c=[`solved`,`agent`,`failed`].map(e=>({value:e,label:tr({},e)}))
;return m(E,{children:[m(`div`,{class:`row wrap flow-answers`,children:a&&o?.choices.map(e=>m(h,{small:!0,onClick:()=>i({kind:`say`,text:e}),children:e},e))}),n.includes(`bot`)&&m(`form`,{class:`admin-rows`,onSubmit:s(({text:e,result:t})=>({kind:`bot`,text:e,result:t})),children:[m(t,{name:`text`,label:B(`trial.botText`),autocomplete:`off`}),m(t,{name:`result`,label:B(`trial.botResult`),choices:c,emptyLabel:B(`trial.botContinues`)}),m(h,{type:`submit`,small:!0,children:B(`trial.bot`)})]}),n.includes(`respond`)&&m(`form`,{class:`admin-rows`,onSubmit:s(e=>({kind:`respond`,values:e})),children:[r.map(e=>m(t,{name:e,label:dn(e),autocomplete:`off`},e)),m(h,{type:`submit`,small:!0,children:B(`trial.respond`)})]}),m(`form`,{class:`row flow-composer`,onSubmit:s(({text:e})=>e&&a?{kind:`say`,text:e}:void 0),children:[m(`input`,{name:`text`,class:`field`,dir:`auto`,autocomplete:`off`,maxLength:2e3,readOnly:!a,"aria-label":B(`trial.write`),placeholder:B(a?`trial.write`:`trial.closed`)}),m(h,{type:`submit`,icon:w,iconLabel:B(`trial.send`),"aria-disabled":!a})]}),m(`div`,{class:`row wrap`,children:[`accept`,`end`,`reject`,`wait`].filter(e=>n.includes(e)).map(e=>m(h,{small:!0,onClick:()=>i({kind:e}),children:B(`trial.${e}`)},e))})]})}
function ns(e){let t=g(null)
,n=g(0)
,r=y(null)
,i=e=>{t.value=e,n.value+=1,r.current?.focus()
}
;return m(`section`,{class:`flow-trial`,"aria-labelledby":`flow-trial-title`,children:[m(`div`,{class:`row flow-head`,children:[m(`h2`,{id:`flow-trial-title`,class:`grow`,tabIndex:-1,ref:r,children:B(`trial`)}),t.value&&m(h,{small:!0,bare:!0,onClick:()=>i(t.value),children:B(`trial.restart`)}),t.value&&m(h,{small:!0,bare:!0,onClick:()=>i(null),children:B(`trial.stop`)})]}),m(`div`,{hidden:t.value!==null,children:m(es,{catalog:e.catalog,onStart:i})}),t.value&&m(rs,{...e,script:t.value},n.value)]})}
function rs({name:e,catalog:t,reached:n,script:r}){let i=P()
,o=g([])
,s=y(null)
,c=y(null)
,u=()=>!!i.check.value?.outcome?.errors.length
,{data:d,problem:f}=D(async()=>{let[t,n]=[i.entries.peek().map(dt),o.peek()]
;if(u()||t.length>0&&!i.isChecked.peek())return c.current;let s={edits:t,script:{...r,actions:n}}
;return{...await a(`POST /v1/admin/flows/{name}/trial`,{path:{name:e},body:s,timeoutMs:ot}),sent:n}},e,JSON.stringify([nt.value,i.isChecked.value&&i.check.value?.input,o.value]))
,p=d.value
;c.current=p,l(()=>s.current?.scrollTo(0,s.current.scrollHeight),[p]),re(()=>(n.value=p?.entries.findLast(({kind:e})=>e===`step`)?.name,()=>n.value=void 0),[p]);
let h=e=>{o.value=[...o.value.slice(0,p?.sent===o.value?p.played:void 0),e],document.activeElement?.closest(`.flow-composer`)||s.current?.focus()
}
,_=p?.entries.filter(({kind:e})=>e!==`step`)??[]
;return m(E,{children:[m(`div`,{class:`flow-log`,role:`log`,"aria-labelledby":`flow-trial-title`,tabIndex:0,ref:s,children:_.map((e,n)=>m(is,{entry:e,catalog:t,pause:e.after_ms-(_[n-1]?.after_ms??0)},n))}),p?.template_errors.map(t=>m(F,{kind:`warning`,children:B(`trial.templateFailed`,{error:t.replace(`flow.${e}.`,``)})},t)),u()?m(F,{kind:`warning`,children:B(`trial.invalid`)}):f.value?m(F,{kind:`error`,children:rt(f.value.details)}):p&&m(ts,{trial:p,onAct:h})]})}
function is({entry:{kind:e,name:t,text:n},catalog:r,pause:i}){return e===`step`?null:m(E,{children:[i>0&&m(`p`,{class:`flow-event`,children:B(`trial.later`,{time:function(e){let[t,n]=e>=1728e5?[864e5,`d`]:e>=72e5?[36e5,`h`]:e>=12e4?[6e4,`m`]:[1e3,`s`]
;return at({"x-kind":`duration`},`${Math.ceil(e/t)}${n}`)}(i)})}),e===`customer`||e===`message`||e===`note`?m(`p`,{class:`flow-bubble flow-${e}`,dir:`auto`,children:[e===`note`?m(`b`,{children:[B(`trial.note`),` `]}):m(`span`,{class:`unseen`,children:[t,`: `]}),n]}):m(`p`,{class:`flow-event`,children:B(`trial.${e}`,{name:e===`queued`?ut(r,`queue`,t):t,text:n})})]})}
var as=1e3
;function os({stored:e,values:t,errors:n,warnings:r}){let i=P()
,o=lt(...nr)
,s=g(`diagram`)
,c=g(0)
,l=g(void 0)
,u=g([])
,[d,f,p]=[String(t.toml),t.steps,s.value===`text`]
,{data:_,problem:v}=function(e,t){return D(async()=>t&&a(`POST /v1/admin/flows/{name}/convert`,{path:{name:e},body:t}),JSON.stringify([e,t]))}(e.name,p?f&&t:d?{toml:d}:void 0)
,[y,b]=[f??_.value?.steps,f?_.value?.toml:d]
,x=N(u.value.at(-1)?.after,t)?u.value:[]
,S=x.at(-1)
,C=(n,r)=>{let a=M({toml:d},`steps`,N(n,_.value?.steps)?void 0:n)
,o=r?0:Date.now()
,s=S&&!r&&o-S.at<as
;u.value=s?x.with(-1,{...S,after:a,at:o}):[...x,{before:t,after:a,at:o}].slice(-50),i.put(e,a)
}
,w=()=>{u.value=x.slice(0,-1),S&&i.put(e,S.before)
}
,T=m(`p`,{class:`soft flow-wide`,children:st(`loading`)})
;return o?m(`div`,{class:`admin-flow`,children:[m(`div`,{class:`row wrap flow-tools`,children:[m(`div`,{class:`flow-views`,role:`group`,"aria-label":B(`view`),children:[`diagram`,`text`].map(e=>m(h,{small:!0,bare:!0,"aria-pressed":s.value===e,onClick:()=>s.value=e,children:B(`view.${e}`)},e))}),!p&&m(h,{small:!0,bare:!0,icon:ee,"aria-disabled":!S,onClick:w,children:B(`undo`)}),m(`span`,{class:`grow`}),m(ss,{name:e.name,catalog:o})]}),m(A.Provider,{value:{section:`flow`,name:e.name,isNew:!0,errors:n,warnings:r},children:v.value?m(`div`,{class:`flow-wide`,children:m(F,{kind:`error`,children:v.value.status===422?B(`unreadable`):rt(v.value.details)})}):p?b===void 0?T:m(co,{text:b,onChange:t=>i.put(e,{toml:t})}):y?m(so,{flow:{steps:y,catalog:o},selected:c,reached:l.value,onChange:C}):T}),m(ns,{name:e.name,catalog:o,reached:l})]}):T}
function ss({name:e,catalog:t}){let n=P()
,a=t(`service`)
,o=a.filter(({values:t})=>t.flow===e)
,s=o.length>0?B(`usedBy`,{services:o.map(({title:e})=>e).join(`, `)}):B(`unused`)
;return m(`div`,{class:o.length>0?void 0:`flow-unused`,children:m(i,{label:s,icon:o.length>0?r:p,worded:!0,form:!0,children:m(`div`,{class:`admin-rows flow-services`,children:[m(`p`,{class:`soft`,children:B(`usedBy.help`)}),a.map(t=>{let r=t.base?.flow===e?void 0:t.base?.flow
;return m(ce,{checked:o.includes(t),onToggle:()=>n.put(t,M(t.values,`flow`,o.includes(t)?r:e)),children:t.title},t.name)})]})})})}
export{os as default};
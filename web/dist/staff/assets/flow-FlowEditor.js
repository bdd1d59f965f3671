import{$t as e,Ct as t,Et as n,F as r,Hr as i,Ht as a,Kr as o,Kt as s,Mr as c,Nt as l,Qt as u,St as d,Ur as f,Ut as p,Vr as m,Vt as h,Wr as g,_t as _,cn as v,ct as y,dn as b,gn as x,gt as S,it as ee,kr as C,kt as te,lr as w,nn as ne,pn as T,qr as E,sn as re,st as ie,ur as ae,ut as oe,wr as se,yr as ce,zn as D}from"./shared.js";import{c as le,i as ue,m as de,p as O,r as et,u as tt}from"./Fields.js";import{B as nt,W as rt,X as k,_ as it,a as A,at as j,et as at,f as ot,g as st,lt as ct,nt as M,x as lt}from"./words.js";import{i as ut,r as dt}from"./catalog.js";import{a as N,c as en}from"./Link.js";import{t as P}from"./Notice.js";import{C as tn,D as F,E as I,O as nn,S as L,T as R,_ as rn,a as an,b as on,c as z,d as sn,f as cn,g as ln,h as un,k as B,l as V,m as dn,o as er,p as H,r as U,s as W,t as tr,u as nr,v as G,w as K,y as q}from"./templates.js";import{t as rr}from"./Tile.js";import{a as ir,c as ar,i as or,l as sr,n as cr,o as lr,r as ur,s as dr,t as ei}from"./edit.js";import{r as ti,t as ni}from"./Fold.js";import{r as J}from"./NewEntry.js";var ri={say:t,ask:p,queue:a,pass:v,close:n,bot:d,set:re,wait:te,call:h,mail:s}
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
,r=[...e,void 0].map((r,i)=>{let a=r?tn(e,i):[]
,o=r&&!(`next`in r)&&G(r)!==`queue`
,s=a.find(({kind:e})=>e===`next`&&o)
,c=a.filter(e=>e!==s)
,l=r?1+Number(`if`in r)+Number(G(r)!==`pass`):1
,u={step:r,top:t,height:14+ii*l+ai*c.length,exits:c,down:s}
,d=s?ci:si
;return a.some(({to:e})=>e===i+1)&&n.push(`M120 ${t+u.height}v${d-1}`),t+=u.height+d,u})
,i=r.flatMap(e=>e.exits.flatMap(({from:t,to:n},i)=>{let[a,o]=[r[n],e.top+e.height-ai*(e.exits.length-i-.5)]
;return a&&n!==t+1?[[o,a.top+oi+ii/2]]:[]}))
,a=ui(i)
,o=e=>258+li*e
,s=i.map(([e,t],n)=>`M240 ${e}H${o(a[n]??0)}V${t}H242`)
;return{boxes:r,arrows:[...n,...s],width:o(Math.max(2,...a))+4,height:t-si+1}}
var Y=({label:e,onClick:t})=>x(`button`,{type:`button`,class:`flow-add`,"aria-label":e,title:e,onClick:t,children:x(u,{size:`small`})})
;function ea(e){let{steps:t}=e.flow
,{boxes:n,arrows:r,width:i,height:a}=di(t)
;return x(`div`,{class:`admin-diagram`,dir:`ltr`,style:{width:`${i}px`,height:`${a}px`,"--box":`240px`},children:[x(`svg`,{width:i,height:a,"aria-hidden":`true`,children:[x(`marker`,{id:`arrow`,viewBox:`0 0 8 8`,refX:`7`,refY:`4`,markerWidth:`7`,markerHeight:`7`,orient:`auto`,children:x(`path`,{d:`M1 1l6 3-6 3`})}),r.map(e=>x(`path`,{d:e,"marker-end":`url(#arrow)`},e))]}),x(Y,{label:B(`add.first`),onClick:()=>e.onAdd(L(t,-1))}),x(`ol`,{"aria-label":B(`diagram`),children:n.map((n,r)=>x(`li`,{class:n.step?R(t,r)?`after`:``:`flow-end`,style:{top:`${n.top}px`,height:`${n.height}px`},children:n.step?x(ta,{...e,...n,step:n.step,index:r}):B(`end`)},r))})]})}
function ta({flow:e,step:t,index:n,exits:r,down:i,selected:a,reached:o,hasError:s,onSelect:c,onAdd:l}){let u=s(n)?T:ri[G(t)]
,[d,f]=[n+1,un(e,t)]
,p=`if`in t&&B(`if`,{condition:er(e).get(String(t.if))??String(t.if)})
,m=t=>t<0?`?`:t===e.steps.length?B(`end`):t+1
;return x(E,{children:[x(`button`,{type:`button`,class:`flow-step`,"aria-current":n===a,onClick:()=>c(n),children:[x(`span`,{class:`row ${s(n)?`flow-error`:``}`,children:[x(u,{size:`small`}),x(`b`,{class:`grow cut`,children:`${d}. ${V(t)}`}),s(n)?x(`span`,{children:B(`hasError`)}):o===I(t)?x(`span`,{class:`flow-reached`,children:B(`reached`)}):R(e.steps,n)&&x(`span`,{class:`soft`,children:B(`afterChat`)})]}),p&&x(`span`,{class:`cut soft`,title:p,children:p}),x(`span`,{class:`cut`,dir:`auto`,title:f,children:f})]}),r.map(e=>x(`div`,{class:`flow-exit`,children:[x(`span`,{class:`grow cut`,children:W(t,e)}),` `,x(`span`,{class:`soft`,children:[`→ `,m(e.to)]}),e.kind!==`closed`&&x(Y,{label:B(`add.branch`,{number:d,branch:W(t,e)}),onClick:()=>l(e)})]},`${e.kind} ${e.result}`)),i&&x(Y,{label:B(`add.after`,{number:d}),onClick:()=>l(i)})]})}
var X=()=>nt(lt(`flow`))
,Z=e=>z(`key.${e}`)??w(e)
;function na({select:e,instead:t}){let{errors:n,warnings:r}=m(O)
,i=e=>e.startsWith(`has no action`)?B(`noTarget`):y(e).replace(/`(\w+)`/g,(e,t)=>`“${z(`key.${t}`)??t}”`)
;return e([...n,...r]).map(e=>x(`p`,{class:n.includes(e)?`error`:`warning`,children:[x(T,{size:`small`}),t??x(ti,{text:i(e.message),lang:ie(e.message)})]},e.message))}
function Q({index:e,step:t,name:n,isGroup:r,children:i}){let a=g()
,o=t=>de(t,[String(e+1),n],!0)
,s=o(m(O).errors).length>0
,[c,l]=[{"aria-describedby":`${a}-notes`},z(`help.${n}`)]
;return x(`div`,{class:`admin-field wide`,...r&&{role:`group`,"aria-labelledby":`${a}-label`,...c},children:[r?x(`span`,{id:`${a}-label`,children:Z(n)}):x(`label`,{for:a,children:Z(n)}),x(`div`,{children:[i({id:a,...c,"aria-invalid":s||void 0}),x(`div`,{id:`${a}-notes`,class:`admin-notes`,children:[x(na,{select:o,instead:t[n]===``?B(`required`):void 0}),l&&x(`p`,{children:l})]})]})]})}
var ra={save:`customer.`,set:`system.`,keep:`system.`}
,ia=/^(customer|staff|system)\.|^(disposition|idle_(alert|close)_after)$/
,aa=(e,t)=>at(e)?Object.fromEntries(Object.entries(e).map(([e,n])=>[t(e),n])):t(String(e))
;function oa(e){let{flow:t,index:n,step:r,name:i,onChange:a}=e
,[o,s]=[rt(X(),[i]),[String(n+1),i]]
,[c=``,l,u]=[ra[i],r[i],nr(t.steps)]
,d=e=>e.startsWith(c)&&f(e.slice(c.length))===e?e.slice(c.length):e
,f=e=>ia.test(e)&&(i!==`save`||e.includes(`.`))?e:c+e
,p=l===void 0?void 0:sn(c?aa(l,d):l,t.steps)
,m=e=>{let t=j(r,i,e===void 0?void 0:cn(c?aa(e,f):e,[...u]))
,n=G(r)
;a(G(t)===n?t:{...t,[n]:n===`set`?{}:``})
}
,h=e=>{let t=(t=``)=>`${String(t).trimEnd()} ${e}`.trimStart()
;m(at(p)?Object.fromEntries(Object.entries(p).map(([e,n])=>[e,t(n)])):t(p))
}
,g=Z(i)
;return x(Q,{...e,isGroup:!ue(o,s),children:e=>x(`div`,{class:`admin-rows flow-control`,children:[x(et,{schema:o,path:s,value:p,base:void 0,label:g,required:i===G(r),input:e,onChange:m}),(o[`x-kind`]===`localized`||i===`mail`)&&x(`select`,{class:`field fit quiet`,"aria-label":B(`placeholder.label`,{label:g}),value:``,onChange:({currentTarget:e})=>h(e.value),children:[x(`option`,{value:``,children:B(`placeholder`)}),[...u.keys()].map(e=>x(`option`,{children:e},e))]})]})})}
var $=`?`
;function sa(e){let{flow:t,step:n,onChange:r}=e
,[i,a]=[er(t),String(n.if??``)]
,o=c(!1)
,s=o.value||a!==``&&!i.has(a)
,l=(e,t)=>{o.value=t,r(j(n,`if`,e||void 0))
}
;return x(Q,{...e,name:`if`,children:e=>x(`div`,{class:`admin-rows`,children:[x(`select`,{...e,class:`field`,value:s?$:a,onChange:({currentTarget:{value:e}})=>l(e===$?a:e,e===$),children:[x(`option`,{value:``,children:B(`if.always`)}),[...i].map(([e,t])=>x(`option`,{value:e,children:B(`if`,{condition:t})},e)),x(`option`,{value:$,children:B(`if.custom`)})]}),s&&x(`input`,{class:`field`,"aria-label":B(`if.custom`),spellcheck:!1,value:a,onInput:({currentTarget:e})=>l(e.value,!0)})]})})}
var ca=20
,la=40
,ua=e=>e.length>la?`${e.slice(0,la)}…`:e
;function da({flow:e,index:t,step:n,result:r,onChange:i}){let{steps:a}=e
,o=r===void 0?n.next:k(n.on,r)
,s=nn(a,t)
,c=r===void 0?W(n,L(a,t)):H(n,r)
,l=on(n)?`jump.askAgain`:t+1<a.length?`jump.below`:`end`
;return x(`label`,{class:`flow-jump`,children:[x(`span`,{dir:`auto`,children:c}),x(`select`,{class:`field`,value:String(o??``),onChange:({currentTarget:e})=>i(sr(n,r,e.value||void 0)),children:[x(`option`,{value:``,children:B(r===void 0?l:`jump.none`)}),o!==void 0&&!s.includes(K(a,o))&&x(`option`,{children:String(o)}),s.map(t=>{let n=a[t]??{}
;return x(`option`,{value:I(n),children:[`${t+1}. ${V(n)}`,ua(un(e,n))].filter(Boolean).join(`: `)},t)})]})]})}
function eo(e){let{step:t}=e
,n=c(``)
,r=c([])
,i=new Set([...q(t),...F(t),...r.value])
,a=()=>{r.value=[...r.value,n.value.trim()].filter(Boolean),n.value=``
}
;return x(Q,{...e,name:`next`,isGroup:!0,children:()=>x(`div`,{class:`admin-rows`,children:[[...i].map(t=>x(da,{...e,result:t},t)),x(da,{...e}),G(t)===`bot`&&x(`div`,{class:`flow-custom`,children:[x(`label`,{class:`labelled grow`,children:[x(`span`,{class:`soft`,children:B(`jump.custom`)}),x(`input`,{class:`field`,value:n.value,onInput:({currentTarget:e})=>n.value=e.value,onKeyDown:({key:e})=>e===`Enter`&&a()})]}),x(S,{icon:u,iconLabel:B(`jump.add`),onClick:a})]})]})})}
function to(e){let{step:t,onChange:n}=e
,r=q(t).map(e=>({text:e,target:k(t.on,e)}))
,i=c(r)
,a=M(ar(t,i.value),t)?i.value:r
,o=e=>{i.value=e,n(ar(t,e))
}
,s=a.at(-1)?.text===``||a.length>=ca?a:[...a,{text:``}]
;return x(Q,{...e,name:`choices`,isGroup:!0,children:()=>x(`div`,{class:`admin-rows`,children:s.map((e,t)=>x(`div`,{class:`row`,children:[x(`input`,{class:`field`,dir:`auto`,"aria-label":B(`answer`,{number:t+1}),placeholder:B(`answer.new`),value:e.text,onInput:({currentTarget:n})=>o(a.toSpliced(t,1,{...e,text:n.value}))}),e.text&&x(tt,{label:e.text,onRemove:()=>o(a.toSpliced(t,1))})]},t))})})}
var no=[`choices`,`expect`,`save`,`announce`,`add_tags`,`send`,`keep`,`subject`]
,ro=[`step`,`if`,`on`,`next`]
;function io(e){let t=X().anyOf?.find(({title:t})=>t===G(e))
,n=t=>t===`within`&&F(e).length===0||t===`expect`&&q(e).length>0
;return[t,X()].flatMap(e=>e?.[`x-order`]??[]).filter(t=>!ro.includes(t)&&(t in e||!n(t)))}
function ao({flow:e,index:t,onChange:n}){let{steps:r}=e
,i=r[t]??{}
,a=c(i).value
,[o,s]=[G(i),io(i)]
,l={flow:e,index:t,step:i,onChange:e=>n(r.with(t,e))}
,u=s.filter(e=>e===o||no.includes(e)||e in a)
,d=e=>e===`choices`?x(to,{...l},e):x(oa,{...l,name:e},e)
,f=({key:e=``})=>{let[n,r=``]=e.split(`.`)
;return n===String(t+1)&&![...s,`if`,`next`].includes(r)}
,p=e=>({disabled:!r[e]||[i,r[e]].some(e=>I(e)===`closed`),onClick:()=>n(r.toSpliced(t,1).toSpliced(e,0,i),e)})
;return x(E,{children:[x(`div`,{class:`row flow-head`,children:[x(`h2`,{id:`flow-step-title`,class:`grow`,tabIndex:-1,children:`${t+1}. ${V(i)}`}),x(S,{bare:!0,small:!0,icon:b,iconLabel:B(`moveUp`),...p(t-1)}),x(S,{bare:!0,small:!0,icon:b,class:`flow-down`,iconLabel:B(`moveDown`),...p(t+1)}),x(S,{bare:!0,small:!0,disabled:r.length===1,onClick:()=>n(ir(r,t),Math.max(0,t-1)),children:B(`remove`)})]}),x(`div`,{class:`admin-notes`,children:x(na,{select:e=>e.filter(f)})}),x(`div`,{class:`admin-fields`,children:[u.map(d),x(sa,{...l,onChange:`if`in i?l.onChange:e=>n(dr(r.with(t,e),t))}),o!==`close`&&x(eo,{...l}),x(ni,{title:B(`more`),reveal:!1,children:[s.filter(e=>!u.includes(e)).map(d),I(i)!==`closed`&&x(oo,{flow:e,index:t,onChange:n})]})]})]})}
function oo({flow:{steps:e},index:t,onChange:n}){let r=c(I(e[t]))
,i=n=>n!==``&&n!==`closed`&&[-1,t].includes(K(e,n))
,a=a=>{r.value=a,i(J(`flow`,a))&&n(lr(e,t,J(`flow`,a)))
}
,o=i(J(`flow`,r.value))?void 0:B(`nameTaken`)
;return x(_,{label:B(`key.step`),value:r.value,error:o,onInput:({currentTarget:e})=>a(e.value)})}
function so({flow:e,selected:t,reached:n,onChange:r}){let{steps:i}=e
,{errors:a}=m(O)
,o=c(null)
,s=c(0)
,[l,d]=[Math.min(t.value,i.length-1),o.value]
;f(()=>{s.value!==0&&(document.querySelector(`.flow-step[aria-current=true]`)?.scrollIntoView({block:`nearest`}),document.getElementById(`flow-step-title`)?.focus())
},[s.value]);
let p=e=>{t.value=e,s.value+=1
}
,h=(e,t)=>{r(e,t!==void 0),t!==void 0&&p(t)
}
,g=d===`closed`||d!==null&&R(i,d.from)
,_=(e,t)=>{let n=e===`closed`?{...t,step:rn}:or(i,t)
,r=e===`closed`?[...i,n]:ur(i,e,n,U(g))
,a=K(r,I(n))
;o.value=null;
let s=G(n)===`pass`?cr(r,a,U(g)):dr(r,a)
;h(ei(s,a,U(g)),a)
}
;return x(E,{children:[x(`div`,{class:`flow-picture`,children:[x(ea,{flow:e,selected:l,reached:n,hasError:e=>de(a,[String(e+1)],!0).length>0,onSelect:p,onAdd:e=>o.value=e}),K(i,`closed`)<0&&x(S,{small:!0,bare:!0,icon:u,onClick:()=>o.value=`closed`,children:B(`add.afterChat`)})]}),x(`section`,{class:`flow-form`,"aria-labelledby":`flow-step-title`,children:x(ao,{flow:e,index:l,onChange:h},`${s.value} ${l}`)}),d&&x(oe,{title:B(`add`),onClose:()=>o.value=null,children:x(`div`,{class:`admin-choice-tiles`,children:ln.filter(e=>!g||![`bot`,`close`].includes(e)).map(t=>{let n=an(t,e)
,r=!n&&z(`needs.${t}`)||B(`action.${t}.detail`)
;return x(rr,{icon:ri[t],title:B(`action.${t}`),detail:r,onSelect:n&&(()=>_(d,n))},t)})})})]})}
function co({text:e,onChange:t}){let{errors:n,warnings:r}=m(O)
,a=i(null)
,o=e.split(`
`)
,s=e=>{let t=o.slice(0,e-1).reduce((e,t)=>e+t.length+1,0)
;a.current?.focus({preventScroll:!0}),a.current?.setSelectionRange(t,t+(o[e-1]?.length??0)),a.current?.previousElementSibling?.children[e-1]?.scrollIntoView({block:`nearest`})
}
,c=[...n,...r]
,l=e=>e?n.includes(e)?`error`:`warning`:``
;return x(`div`,{class:`flow-wide`,children:[x(`div`,{class:`editor`,dir:`ltr`,children:[x(`div`,{class:`numbers`,"aria-hidden":`true`,children:o.map((e,t)=>x(`div`,{class:l(c.find(({line:e})=>e===t+1)),children:t+1},t))}),x(`textarea`,{ref:a,"aria-label":B(`text`),"aria-describedby":`flow-findings`,"aria-invalid":n.length>0||void 0,wrap:`off`,spellcheck:!1,autocapitalize:`off`,rows:o.length+1,value:e,onInput:({currentTarget:e})=>t(e.value)})]}),x(`div`,{id:`flow-findings`,class:`admin-notes`,children:c.map((e,t)=>x(`p`,{class:l(e),children:[e.line!==void 0&&x(`button`,{type:`button`,onClick:()=>s(e.line??1),children:B(`line`,{line:e.line})}),x(`span`,{lang:ie(e.message),children:ae(y(e.message))})]},t))})]})}
var lo=e=>t=>{t.preventDefault();
let n=t.currentTarget
,r=[...new FormData(n)].map(([e,t])=>[e,String(t).trim()])
;e(Object.fromEntries(r.filter(([,e])=>e)),n)
}
;function uo(){let e=new Date
;for(;e.getUTCDay()%6==0;)e.setUTCDate(e.getUTCDate()+1);
return`${e.toISOString().slice(0,10)}T12:00`}
function es({catalog:e,onStart:t}){let n=e(`service`).map(({name:e,title:t})=>({value:e,label:t}))
,r=[...new Set([C.value.slice(0,2),...se])]
;return n.length===0?x(`p`,{class:`soft`,children:B(`needs.service`)}):x(`form`,{class:`admin-rows`,onSubmit:lo(({service:e,unstaffed:n,signedIn:r,...i})=>t({service:e,unstaffed:!!n,begin:r?{...i,identity:`trial`}:i})),children:[x(`p`,{class:`soft`,children:B(`trial.help`)}),x(S,{type:`submit`,children:B(`trial.start`)}),x(`details`,{children:[x(`summary`,{children:B(`trial.circumstances`)}),x(`div`,{class:`admin-rows`,children:[n.length>1&&x(_,{name:`service`,label:B(`trial.service`),choices:n,emptyLabel:B(`trial.anyService`)}),x(_,{name:`at`,type:`datetime-local`,label:B(`trial.at`),defaultValue:uo()}),x(_,{name:`customer`,label:B(`var.nick`),defaultValue:`Maria`}),x(_,{name:`contact.email`,label:B(`var.contact.email`)}),x(_,{name:`customer.language`,label:B(`trial.language`),choices:r.map(e=>({value:e,label:ce(e)}))}),[`signedIn`,`unstaffed`].map(e=>x(`label`,{class:`admin-check`,children:[x(`input`,{type:`checkbox`,name:e}),B(`trial.${e}`)]},e))]})]})]})}
function ts({trial:{entries:e,possible:t,expected_values:n},onAct:r}){let i=t.includes(`say`)
,a=e.findLast(({kind:e,choices:t})=>t.length>0||e!==`message`)
,o=e=>lo((t,n)=>{let i=e(t)
;i&&r(i),n.reset()
})
,s=[`solved`,`agent`,`failed`].map(e=>({value:e,label:H({},e)}))
;return x(E,{children:[x(`div`,{class:`row wrap flow-answers`,children:i&&a?.choices.map(e=>x(S,{small:!0,onClick:()=>r({kind:`say`,text:e}),children:e},e))}),t.includes(`bot`)&&x(`form`,{class:`admin-rows`,onSubmit:o(({text:e,result:t})=>({kind:`bot`,text:e,result:t})),children:[x(_,{name:`text`,label:B(`trial.botText`),autocomplete:`off`}),x(_,{name:`result`,label:B(`trial.botResult`),choices:s,emptyLabel:B(`trial.botContinues`)}),x(S,{type:`submit`,small:!0,children:B(`trial.bot`)})]}),t.includes(`respond`)&&x(`form`,{class:`admin-rows`,onSubmit:o(e=>({kind:`respond`,values:e})),children:[n.map(e=>x(_,{name:e,label:dn(e),autocomplete:`off`},e)),x(S,{type:`submit`,small:!0,children:B(`trial.respond`)})]}),x(`form`,{class:`row flow-composer`,onSubmit:o(({text:e})=>e&&i?{kind:`say`,text:e}:void 0),children:[x(`input`,{name:`text`,class:`field`,dir:`auto`,autocomplete:`off`,maxLength:2e3,readOnly:!i,"aria-label":B(`trial.write`),placeholder:B(i?`trial.write`:`trial.closed`)}),x(S,{type:`submit`,icon:ne,iconLabel:B(`trial.send`),"aria-disabled":!i})]}),x(`div`,{class:`row wrap`,children:[`accept`,`end`,`reject`,`wait`].filter(e=>t.includes(e)).map(e=>x(S,{small:!0,onClick:()=>r({kind:e}),children:B(`trial.${e}`)},e))})]})}
function ns(e){let t=c(null)
,n=c(0)
,r=i(null)
,a=e=>{t.value=e,n.value+=1,r.current?.focus()
}
;return x(`section`,{class:`flow-trial`,"aria-labelledby":`flow-trial-title`,children:[x(`div`,{class:`row flow-head`,children:[x(`h2`,{id:`flow-trial-title`,class:`grow`,tabIndex:-1,ref:r,children:B(`trial`)}),t.value&&x(S,{small:!0,bare:!0,onClick:()=>a(t.value),children:B(`trial.restart`)}),t.value&&x(S,{small:!0,bare:!0,onClick:()=>a(null),children:B(`trial.stop`)})]}),x(`div`,{hidden:t.value!==null,children:x(es,{catalog:e.catalog,onStart:a})}),t.value&&x(rs,{...e,script:t.value},n.value)]})}
function rs({name:e,catalog:t,reached:n,script:r}){let a=N()
,s=c([])
,l=i(null)
,u=i(null)
,d=()=>!!a.check.value?.outcome?.errors.length
,{data:p,problem:m}=ee(async()=>{let[t,n]=[a.entries.peek().map(en),s.peek()]
;if(d()||t.length>0&&!a.isChecked.peek())return u.current;let i={edits:t,script:{...r,actions:n}}
;return{...await D(`POST /v1/admin/flows/{name}/trial`,{path:{name:e},body:i,timeoutMs:st}),sent:n}},e,JSON.stringify([it.value,a.isChecked.value&&a.check.value?.input,s.value]))
,h=p.value
;u.current=h,f(()=>l.current?.scrollTo(0,l.current.scrollHeight),[h]),o(()=>(n.value=h?.entries.findLast(({kind:e})=>e===`step`)?.name,()=>n.value=void 0),[h]);
let g=e=>{s.value=[...s.value.slice(0,h?.sent===s.value?h.played:void 0),e],document.activeElement?.closest(`.flow-composer`)||l.current?.focus()
}
,_=h?.entries.filter(({kind:e})=>e!==`step`)??[]
;return x(E,{children:[x(`div`,{class:`flow-log`,role:`log`,"aria-labelledby":`flow-trial-title`,tabIndex:0,ref:l,children:_.map((e,n)=>x(is,{entry:e,catalog:t,pause:e.after_ms-(_[n-1]?.after_ms??0)},n))}),h?.template_errors.map(t=>x(P,{kind:`warning`,children:B(`trial.templateFailed`,{error:t.replace(`flow.${e}.`,``)})},t)),d()?x(P,{kind:`warning`,children:B(`trial.invalid`)}):m.value?x(P,{kind:`error`,children:A(m.value.details)}):h&&x(ts,{trial:h,onAct:g})]})}
function is({entry:{kind:e,name:t,text:n},catalog:r,pause:i}){return e===`step`?null:x(E,{children:[i>0&&x(`p`,{class:`flow-event`,children:B(`trial.later`,{time:function(e){let[t,n]=e>=1728e5?[864e5,`d`]:e>=72e5?[36e5,`h`]:e>=12e4?[6e4,`m`]:[1e3,`s`]
;return ot({"x-kind":`duration`},`${Math.ceil(e/t)}${n}`)}(i)})}),e===`customer`||e===`message`||e===`note`?x(`p`,{class:`flow-bubble flow-${e}`,dir:`auto`,children:[e===`note`?x(`b`,{children:[B(`trial.note`),` `]}):x(`span`,{class:`unseen`,children:[t,`: `]}),n]}):x(`p`,{class:`flow-event`,children:B(`trial.${e}`,{name:e===`queued`?dt(r,`queue`,t):t,text:n})})]})}
var as=1e3
;function os({stored:t,values:n,errors:r,warnings:i}){let a=N()
,o=ut(...tr)
,s=c(`diagram`)
,l=c(0)
,u=c(void 0)
,d=c([])
,[f,p,m]=[String(n.toml),n.steps,s.value===`text`]
,{data:h,problem:g}=function(e,t){return ee(async()=>t&&D(`POST /v1/admin/flows/{name}/convert`,{path:{name:e},body:t}),JSON.stringify([e,t]))}(t.name,m?p&&n:f?{toml:f}:void 0)
,[_,v]=[p??h.value?.steps,p?h.value?.toml:f]
,y=M(d.value.at(-1)?.after,n)?d.value:[]
,b=y.at(-1)
,C=(e,r)=>{let i=j({toml:f},`steps`,M(e,h.value?.steps)?void 0:e)
,o=r?0:Date.now()
,s=b&&!r&&o-b.at<as
;d.value=s?y.with(-1,{...b,after:i,at:o}):[...y,{before:n,after:i,at:o}].slice(-50),a.put(t,i)
}
,te=()=>{d.value=y.slice(0,-1),b&&a.put(t,b.before)
}
,w=x(`p`,{class:`soft flow-wide`,children:ct(`loading`)})
;return o?x(`div`,{class:`admin-flow`,children:[x(`div`,{class:`row wrap flow-tools`,children:[x(`div`,{class:`flow-views`,role:`group`,"aria-label":B(`view`),children:[`diagram`,`text`].map(e=>x(S,{small:!0,bare:!0,"aria-pressed":s.value===e,onClick:()=>s.value=e,children:B(`view.${e}`)},e))}),!m&&x(S,{small:!0,bare:!0,icon:e,"aria-disabled":!b,onClick:te,children:B(`undo`)}),x(`span`,{class:`grow`}),x(ss,{name:t.name,catalog:o})]}),x(O.Provider,{value:{section:`flow`,name:t.name,isNew:!0,errors:r,warnings:i},children:g.value?x(`div`,{class:`flow-wide`,children:x(P,{kind:`error`,children:g.value.status===422?B(`unreadable`):A(g.value.details)})}):m?v===void 0?w:x(co,{text:v,onChange:e=>a.put(t,{toml:e})}):_?x(so,{flow:{steps:_,catalog:o},selected:l,reached:u.value,onChange:C}):w}),x(ns,{name:t.name,catalog:o,reached:u})]}):w}
function ss({name:e,catalog:t}){let n=N()
,i=t(`service`)
,a=i.filter(({values:t})=>t.flow===e)
,o=a.length>0?B(`usedBy`,{services:a.map(({title:e})=>e).join(`, `)}):B(`unused`)
;return x(`div`,{class:a.length>0?void 0:`flow-unused`,children:x(r,{label:o,icon:a.length>0?l:T,worded:!0,form:!0,children:x(`div`,{class:`admin-rows flow-services`,children:[x(`p`,{class:`soft`,children:B(`usedBy.help`)}),i.map(t=>{let r=t.base?.flow===e?void 0:t.base?.flow
;return x(le,{checked:a.includes(t),onToggle:()=>n.put(t,j(t.values,`flow`,a.includes(t)?r:e)),children:t.title},t.name)})]})})})}
export{os as default};
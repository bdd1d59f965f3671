import{$n as e,Et as t,Ft as n,Gt as r,Ir as i,It as a,Kt as o,Lr as s,Mr as c,Nr as l,O as u,Pr as d,Pt as f,Sr as p,St as m,Yt as h,Z as g,en as _,er as v,et as y,gt as b,ht as x,in as S,jr as C,kn as ee,ln as w,lr as T,lt as E,mr as te,on as D,rt as ne,tn as re,tt as O,ut as k,yr as ie,yt as ae,zt as oe}from"./shared.js";import{c as se,i as ce,m as le,p as A,r as ue,u as de}from"./Fields.js";import{B as et,W as tt,X as nt,_ as rt,a as it,at as j,et as M,f as at,g as ot,lt as st,nt as N,x as ct}from"./words.js";import{i as lt,r as ut}from"./catalog.js";import{a as P,c as dt}from"./Link.js";import{t as F}from"./Notice.js";import{C as en,D as tn,E as I,O as nn,S as rn,T as L,_ as an,a as on,b as sn,c as R,d as cn,f as ln,g as un,h as z,k as B,l as V,m as dn,o as er,p as tr,r as H,s as U,t as nr,u as rr,v as W,w as G,y as K}from"./templates.js";import{t as ir}from"./Tile.js";import{a as ar,c as or,i as sr,l as cr,n as lr,o as ur,r as dr,s as ei,t as ti}from"./edit.js";import{r as ni,t as ri}from"./Fold.js";import{r as q}from"./NewEntry.js";var ii={say:b,ask:a,queue:n,pass:re,close:ae,bot:x,set:_,wait:m,call:f,mail:oe}
,ai=20
,oi=28
,si=7
,ci=22
,li=42
,ui=12
;function di(e){let t=[]
,n=[]
,r=e.map(([e,t],n)=>({index:n,low:Math.min(e,t),high:Math.max(e,t)}))
;for(let{index:e,low:i,high:a}
of r.sort((e,t)=>e.high-e.low-(t.high-t.low))){let r=t.findIndex(e=>e.every(([e,t])=>t<i||e>a))
,o=r<0?t.length:r
;t[o]=[...t[o]??[],[i,a]],n[e]=o
}return n}
function ea(e){let t=li
,n=[`M120 0v${t-1}`]
,r=[...e,void 0].map((r,i)=>{let a=r?en(e,i):[]
,o=r&&!(`next`in r)&&W(r)!==`queue`
,s=a.find(({kind:e})=>e===`next`&&o)
,c=a.filter(e=>e!==s)
,l=r?1+Number(`if`in r)+Number(W(r)!==`pass`):1
,u={step:r,top:t,height:14+ai*l+oi*c.length,exits:c,down:s}
,d=s?li:ci
;return a.some(({to:e})=>e===i+1)&&n.push(`M120 ${t+u.height}v${d-1}`),t+=u.height+d,u})
,i=r.flatMap(e=>e.exits.flatMap(({from:t,to:n},i)=>{let[a,o]=[r[n],e.top+e.height-oi*(e.exits.length-i-.5)]
;return a&&n!==t+1?[[o,a.top+si+ai/2]]:[]}))
,a=di(i)
,o=e=>258+ui*e
,s=i.map(([e,t],n)=>`M240 ${e}H${o(a[n]??0)}V${t}H242`)
;return{boxes:r,arrows:[...n,...s],width:o(Math.max(2,...a))+4,height:t-ci+1}}
var J=({label:e,onClick:t})=>w(`button`,{type:`button`,class:`flow-add`,"aria-label":e,title:e,onClick:t,children:w(r,{size:`small`})})
;function ta(e){let{steps:t}=e.flow
,{boxes:n,arrows:r,width:i,height:a}=ea(t)
;return w(`div`,{class:`admin-diagram`,dir:`ltr`,style:{width:`${i}px`,height:`${a}px`,"--box":`240px`},children:[w(`svg`,{width:i,height:a,"aria-hidden":`true`,children:[w(`marker`,{id:`arrow`,viewBox:`0 0 8 8`,refX:`7`,refY:`4`,markerWidth:`7`,markerHeight:`7`,orient:`auto`,children:w(`path`,{d:`M1 1l6 3-6 3`})}),r.map(e=>w(`path`,{d:e,"marker-end":`url(#arrow)`},e))]}),w(J,{label:B(`add.first`),onClick:()=>e.onAdd(rn(t,-1))}),w(`ol`,{"aria-label":B(`diagram`),children:n.map((n,r)=>w(`li`,{class:n.step?L(t,r)?`after`:``:`flow-end`,style:{top:`${n.top}px`,height:`${n.height}px`},children:n.step?w(na,{...e,...n,step:n.step,index:r}):B(`end`)},r))})]})}
function na({flow:e,step:t,index:n,exits:r,down:i,selected:a,reached:o,hasError:c,onSelect:l,onAdd:u}){let d=c(n)?D:ii[W(t)]
,[f,p]=[n+1,z(e,t)]
,m=`if`in t&&B(`if`,{condition:er(e).get(String(t.if))??String(t.if)})
,h=t=>t<0?`?`:t===e.steps.length?B(`end`):t+1
;return w(s,{children:[w(`button`,{type:`button`,class:`flow-step`,"aria-current":n===a,onClick:()=>l(n),children:[w(`span`,{class:`row ${c(n)?`flow-error`:``}`,children:[w(d,{size:`small`}),w(`b`,{class:`grow cut`,children:`${f}. ${V(t)}`}),c(n)?w(`span`,{children:B(`hasError`)}):o===I(t)?w(`span`,{class:`flow-reached`,children:B(`reached`)}):L(e.steps,n)&&w(`span`,{class:`soft`,children:B(`afterChat`)})]}),m&&w(`span`,{class:`cut soft`,title:m,children:m}),w(`span`,{class:`cut`,dir:`auto`,title:p,children:p})]}),r.map(e=>w(`div`,{class:`flow-exit`,children:[w(`span`,{class:`grow cut`,children:U(t,e)}),` `,w(`span`,{class:`soft`,children:[`→ `,h(e.to)]}),e.kind!==`closed`&&w(J,{label:B(`add.branch`,{number:f,branch:U(t,e)}),onClick:()=>u(e)})]},`${e.kind} ${e.result}`)),i&&w(J,{label:B(`add.after`,{number:f}),onClick:()=>u(i)})]})}
var Y=()=>et(ct(`flow`))
,X=t=>R(`key.${t}`)??e(t)
;function Z({select:e,instead:t}){let{errors:n,warnings:r}=C(A)
,i=e=>e.startsWith(`has no action`)?B(`noTarget`):O(e).replace(/`(\w+)`/g,(e,t)=>`“${R(`key.${t}`)??t}”`)
;return e([...n,...r]).map(e=>w(`p`,{class:n.includes(e)?`error`:`warning`,children:[w(D,{size:`small`}),t??w(ni,{text:i(e.message),lang:y(e.message)})]},e.message))}
function Q({index:e,step:t,name:n,isGroup:r,children:i}){let a=d()
,o=t=>le(t,[String(e+1),n],!0)
,s=o(C(A).errors).length>0
,[c,l]=[{"aria-describedby":`${a}-notes`},R(`help.${n}`)]
;return w(`div`,{class:`admin-field wide`,...r&&{role:`group`,"aria-labelledby":`${a}-label`,...c},children:[r?w(`span`,{id:`${a}-label`,children:X(n)}):w(`label`,{for:a,children:X(n)}),w(`div`,{children:[i({id:a,...c,"aria-invalid":s||void 0}),w(`div`,{id:`${a}-notes`,class:`admin-notes`,children:[w(Z,{select:o,instead:t[n]===``?B(`required`):void 0}),l&&w(`p`,{children:l})]})]})]})}
var ra={save:`customer.`,set:`system.`,keep:`system.`}
,ia=/^(customer|staff|system)\.|^(disposition|idle_(alert|close)_after)$/
,aa=(e,t)=>M(e)?Object.fromEntries(Object.entries(e).map(([e,n])=>[t(e),n])):t(String(e))
;function oa(e){let{flow:t,index:n,step:r,name:i,onChange:a}=e
,[o,s]=[tt(Y(),[i]),[String(n+1),i]]
,[c=``,l,u]=[ra[i],r[i],rr(t.steps)]
,d=e=>e.startsWith(c)&&f(e.slice(c.length))===e?e.slice(c.length):e
,f=e=>ia.test(e)&&(i!==`save`||e.includes(`.`))?e:c+e
,p=l===void 0?void 0:cn(c?aa(l,d):l,t.steps)
,m=e=>{let t=j(r,i,e===void 0?void 0:ln(c?aa(e,f):e,[...u]))
,n=W(r)
;a(W(t)===n?t:{...t,[n]:n===`set`?{}:``})
}
,h=e=>{let t=(t=``)=>`${String(t).trimEnd()} ${e}`.trimStart()
;m(M(p)?Object.fromEntries(Object.entries(p).map(([e,n])=>[e,t(n)])):t(p))
}
,g=X(i)
;return w(Q,{...e,isGroup:!ce(o,s),children:e=>w(`div`,{class:`admin-rows flow-control`,children:[w(ue,{schema:o,path:s,value:p,base:void 0,label:g,required:i===W(r),input:e,onChange:m}),(o[`x-kind`]===`localized`||i===`mail`)&&w(`select`,{class:`field fit quiet`,"aria-label":B(`placeholder.label`,{label:g}),value:``,onChange:({currentTarget:e})=>h(e.value),children:[w(`option`,{value:``,children:B(`placeholder`)}),[...u.keys()].map(e=>w(`option`,{children:e},e))]})]})})}
var $=`?`
;function sa(e){let{flow:t,step:n,onChange:r}=e
,[i,a]=[er(t),String(n.if??``)]
,o=p(!1)
,s=o.value||a!==``&&!i.has(a)
,c=(e,t)=>{o.value=t,r(j(n,`if`,e||void 0))
}
;return w(Q,{...e,name:`if`,children:e=>w(`div`,{class:`admin-rows`,children:[w(`select`,{...e,class:`field`,value:s?$:a,onChange:({currentTarget:{value:e}})=>c(e===$?a:e,e===$),children:[w(`option`,{value:``,children:B(`if.always`)}),[...i].map(([e,t])=>w(`option`,{value:e,children:B(`if`,{condition:t})},e)),w(`option`,{value:$,children:B(`if.custom`)})]}),s&&w(`input`,{class:`field`,"aria-label":B(`if.custom`),spellcheck:!1,value:a,onInput:({currentTarget:e})=>c(e.value,!0)})]})})}
var ca=20
,la=40
,ua=e=>e.length>la?`${e.slice(0,la)}…`:e
;function da({flow:e,index:t,step:n,result:r,onChange:i}){let{steps:a}=e
,o=r===void 0?n.next:nt(n.on,r)
,s=nn(a,t)
,c=r===void 0?U(n,rn(a,t)):tr(n,r)
,l=sn(n)?`jump.askAgain`:t+1<a.length?`jump.below`:`end`
;return w(`label`,{class:`flow-jump`,children:[w(`span`,{dir:`auto`,children:c}),w(`select`,{class:`field`,value:String(o??``),onChange:({currentTarget:e})=>i(cr(n,r,e.value||void 0)),children:[w(`option`,{value:``,children:B(r===void 0?l:`jump.none`)}),o!==void 0&&!s.includes(G(a,o))&&w(`option`,{children:String(o)}),s.map(t=>{let n=a[t]??{}
;return w(`option`,{value:I(n),children:[`${t+1}. ${V(n)}`,ua(z(e,n))].filter(Boolean).join(`: `)},t)})]})]})}
function eo(e){let{step:t}=e
,n=p(``)
,i=p([])
,a=new Set([...K(t),...tn(t),...i.value])
,o=()=>{i.value=[...i.value,n.value.trim()].filter(Boolean),n.value=``
}
;return w(Q,{...e,name:`next`,isGroup:!0,children:()=>w(`div`,{class:`admin-rows`,children:[[...a].map(t=>w(da,{...e,result:t},t)),w(da,{...e}),W(t)===`bot`&&w(`div`,{class:`flow-custom`,children:[w(`label`,{class:`labelled grow`,children:[w(`span`,{class:`soft`,children:B(`jump.custom`)}),w(`input`,{class:`field`,value:n.value,onInput:({currentTarget:e})=>n.value=e.value,onKeyDown:({key:e})=>e===`Enter`&&o()})]}),w(E,{icon:r,iconLabel:B(`jump.add`),onClick:o})]})]})})}
function to(e){let{step:t,onChange:n}=e
,r=K(t).map(e=>({text:e,target:nt(t.on,e)}))
,i=p(r)
,a=N(or(t,i.value),t)?i.value:r
,o=e=>{i.value=e,n(or(t,e))
}
,s=a.at(-1)?.text===``||a.length>=ca?a:[...a,{text:``}]
;return w(Q,{...e,name:`choices`,isGroup:!0,children:()=>w(`div`,{class:`admin-rows`,children:s.map((e,t)=>w(`div`,{class:`row`,children:[w(`input`,{class:`field`,dir:`auto`,"aria-label":B(`answer`,{number:t+1}),placeholder:B(`answer.new`),value:e.text,onInput:({currentTarget:n})=>o(a.toSpliced(t,1,{...e,text:n.value}))}),e.text&&w(de,{label:e.text,onRemove:()=>o(a.toSpliced(t,1))})]},t))})})}
var no=[`choices`,`expect`,`save`,`announce`,`add_tags`,`send`,`keep`,`subject`]
,ro=[`step`,`if`,`on`,`next`]
;function io(e){let t=Y().anyOf?.find(({title:t})=>t===W(e))
,n=t=>t===`within`&&tn(e).length===0||t===`expect`&&K(e).length>0
;return[t,Y()].flatMap(e=>e?.[`x-order`]??[]).filter(t=>!ro.includes(t)&&(t in e||!n(t)))}
function ao({flow:e,index:t,onChange:n}){let{steps:r}=e
,i=r[t]??{}
,a=p(i).value
,[o,c]=[W(i),io(i)]
,l={flow:e,index:t,step:i,onChange:e=>n(r.with(t,e))}
,u=c.filter(e=>e===o||no.includes(e)||e in a)
,d=e=>e===`choices`?w(to,{...l},e):w(oa,{...l,name:e},e)
,f=({key:e=``})=>{let[n,r=``]=e.split(`.`)
;return n===String(t+1)&&![...c,`if`,`next`].includes(r)}
,m=e=>({disabled:!r[e]||[i,r[e]].some(e=>I(e)===`closed`),onClick:()=>n(r.toSpliced(t,1).toSpliced(e,0,i),e)})
;return w(s,{children:[w(`div`,{class:`row flow-head`,children:[w(`h2`,{id:`flow-step-title`,class:`grow`,tabIndex:-1,children:`${t+1}. ${V(i)}`}),w(E,{bare:!0,small:!0,icon:S,iconLabel:B(`moveUp`),...m(t-1)}),w(E,{bare:!0,small:!0,icon:S,class:`flow-down`,iconLabel:B(`moveDown`),...m(t+1)}),w(E,{bare:!0,small:!0,disabled:r.length===1,onClick:()=>n(ar(r,t),Math.max(0,t-1)),children:B(`remove`)})]}),w(`div`,{class:`admin-notes`,children:w(Z,{select:e=>e.filter(f)})}),w(`div`,{class:`admin-fields`,children:[u.map(d),w(sa,{...l,onChange:`if`in i?l.onChange:e=>n(ei(r.with(t,e),t))}),o!==`close`&&w(eo,{...l}),w(ri,{title:B(`more`),reveal:!1,children:[c.filter(e=>!u.includes(e)).map(d),I(i)!==`closed`&&w(oo,{flow:e,index:t,onChange:n})]})]})]})}
function oo({flow:{steps:e},index:t,onChange:n}){let r=p(I(e[t]))
,i=n=>n!==``&&n!==`closed`&&[-1,t].includes(G(e,n))
,a=a=>{r.value=a,i(q(`flow`,a))&&n(ur(e,t,q(`flow`,a)))
}
,o=i(q(`flow`,r.value))?void 0:B(`nameTaken`)
;return w(k,{label:B(`key.step`),value:r.value,error:o,onInput:({currentTarget:e})=>a(e.value)})}
function so({flow:e,selected:t,reached:n,onChange:i}){let{steps:a}=e
,{errors:o}=C(A)
,c=p(null)
,u=p(0)
,[d,f]=[Math.min(t.value,a.length-1),c.value]
;l(()=>{u.value!==0&&(document.querySelector(`.flow-step[aria-current=true]`)?.scrollIntoView({block:`nearest`}),document.getElementById(`flow-step-title`)?.focus())
},[u.value]);
let m=e=>{t.value=e,u.value+=1
}
,h=(e,t)=>{i(e,t!==void 0),t!==void 0&&m(t)
}
,g=f===`closed`||f!==null&&L(a,f.from)
,_=(e,t)=>{let n=e===`closed`?{...t,step:an}:sr(a,t)
,r=e===`closed`?[...a,n]:dr(a,e,n,H(g))
,i=G(r,I(n))
;c.value=null;
let o=W(n)===`pass`?lr(r,i,H(g)):ei(r,i)
;h(ti(o,i,H(g)),i)
}
;return w(s,{children:[w(`div`,{class:`flow-picture`,children:[w(ta,{flow:e,selected:d,reached:n,hasError:e=>le(o,[String(e+1)],!0).length>0,onSelect:m,onAdd:e=>c.value=e}),G(a,`closed`)<0&&w(E,{small:!0,bare:!0,icon:r,onClick:()=>c.value=`closed`,children:B(`add.afterChat`)})]}),w(`section`,{class:`flow-form`,"aria-labelledby":`flow-step-title`,children:w(ao,{flow:e,index:d,onChange:h},`${u.value} ${d}`)}),f&&w(ne,{title:B(`add`),onClose:()=>c.value=null,children:w(`div`,{class:`admin-choice-tiles`,children:un.filter(e=>!g||![`bot`,`close`].includes(e)).map(t=>{let n=on(t,e)
,r=!n&&R(`needs.${t}`)||B(`action.${t}.detail`)
;return w(ir,{icon:ii[t],title:B(`action.${t}`),detail:r,onSelect:n&&(()=>_(f,n))},t)})})})]})}
function co({text:e,onChange:t}){let{errors:n,warnings:r}=C(A)
,i=c(null)
,a=e.split(`
`)
,o=e=>{let t=a.slice(0,e-1).reduce((e,t)=>e+t.length+1,0)
;i.current?.focus({preventScroll:!0}),i.current?.setSelectionRange(t,t+(a[e-1]?.length??0)),i.current?.previousElementSibling?.children[e-1]?.scrollIntoView({block:`nearest`})
}
,s=[...n,...r]
,l=e=>e?n.includes(e)?`error`:`warning`:``
;return w(`div`,{class:`flow-wide`,children:[w(`div`,{class:`editor`,dir:`ltr`,children:[w(`div`,{class:`numbers`,"aria-hidden":`true`,children:a.map((e,t)=>w(`div`,{class:l(s.find(({line:e})=>e===t+1)),children:t+1},t))}),w(`textarea`,{ref:i,"aria-label":B(`text`),"aria-describedby":`flow-findings`,"aria-invalid":n.length>0||void 0,wrap:`off`,spellcheck:!1,autocapitalize:`off`,rows:a.length+1,value:e,onInput:({currentTarget:e})=>t(e.value)})]}),w(`div`,{id:`flow-findings`,class:`admin-notes`,children:s.map((e,t)=>w(`p`,{class:l(e),children:[e.line!==void 0&&w(`button`,{type:`button`,onClick:()=>o(e.line??1),children:B(`line`,{line:e.line})}),w(`span`,{lang:y(e.message),children:v(O(e.message))})]},t))})]})}
var lo=e=>t=>{t.preventDefault();
let n=t.currentTarget
,r=[...new FormData(n)].map(([e,t])=>[e,String(t).trim()])
;e(Object.fromEntries(r.filter(([,e])=>e)),n)
}
;function uo(){let e=new Date
;for(;e.getUTCDay()%6==0;)e.setUTCDate(e.getUTCDate()+1);
return`${e.toISOString().slice(0,10)}T12:00`}
function es({catalog:e,onStart:t}){let n=e(`service`).map(({name:e,title:t})=>({value:e,label:t}))
,r=[...new Set([ie.value.slice(0,2),...te])]
;return n.length===0?w(`p`,{class:`soft`,children:B(`needs.service`)}):w(`form`,{class:`admin-rows`,onSubmit:lo(({service:e,unstaffed:n,signedIn:r,...i})=>t({service:e,unstaffed:!!n,begin:r?{...i,identity:`trial`}:i})),children:[w(`p`,{class:`soft`,children:B(`trial.help`)}),w(E,{type:`submit`,children:B(`trial.start`)}),w(`details`,{children:[w(`summary`,{children:B(`trial.circumstances`)}),w(`div`,{class:`admin-rows`,children:[n.length>1&&w(k,{name:`service`,label:B(`trial.service`),choices:n,emptyLabel:B(`trial.anyService`)}),w(k,{name:`at`,type:`datetime-local`,label:B(`trial.at`),defaultValue:uo()}),w(k,{name:`customer`,label:B(`var.nick`),defaultValue:`Maria`}),w(k,{name:`contact.email`,label:B(`var.contact.email`)}),w(k,{name:`customer.language`,label:B(`trial.language`),choices:r.map(e=>({value:e,label:T(e)}))}),[`signedIn`,`unstaffed`].map(e=>w(`label`,{class:`admin-check`,children:[w(`input`,{type:`checkbox`,name:e}),B(`trial.${e}`)]},e))]})]})]})}
function ts({trial:{entries:e,possible:t,expected_values:n},onAct:r}){let i=t.includes(`say`)
,a=e.findLast(({kind:e,choices:t})=>t.length>0||e!==`message`)
,o=e=>lo((t,n)=>{let i=e(t)
;i&&r(i),n.reset()
})
,c=[`solved`,`agent`,`failed`].map(e=>({value:e,label:tr({},e)}))
;return w(s,{children:[w(`div`,{class:`row wrap flow-answers`,children:i&&a?.choices.map(e=>w(E,{small:!0,onClick:()=>r({kind:`say`,text:e}),children:e},e))}),t.includes(`bot`)&&w(`form`,{class:`admin-rows`,onSubmit:o(({text:e,result:t})=>({kind:`bot`,text:e,result:t})),children:[w(k,{name:`text`,label:B(`trial.botText`),autocomplete:`off`}),w(k,{name:`result`,label:B(`trial.botResult`),choices:c,emptyLabel:B(`trial.botContinues`)}),w(E,{type:`submit`,small:!0,children:B(`trial.bot`)})]}),t.includes(`respond`)&&w(`form`,{class:`admin-rows`,onSubmit:o(e=>({kind:`respond`,values:e})),children:[n.map(e=>w(k,{name:e,label:dn(e),autocomplete:`off`},e)),w(E,{type:`submit`,small:!0,children:B(`trial.respond`)})]}),w(`form`,{class:`row flow-composer`,onSubmit:o(({text:e})=>e&&i?{kind:`say`,text:e}:void 0),children:[w(`input`,{name:`text`,class:`field`,dir:`auto`,autocomplete:`off`,maxLength:2e3,readOnly:!i,"aria-label":B(`trial.write`),placeholder:B(i?`trial.write`:`trial.closed`)}),w(E,{type:`submit`,icon:h,iconLabel:B(`trial.send`),"aria-disabled":!i})]}),w(`div`,{class:`row wrap`,children:[`accept`,`end`,`reject`,`wait`].filter(e=>t.includes(e)).map(e=>w(E,{small:!0,onClick:()=>r({kind:e}),children:B(`trial.${e}`)},e))})]})}
function ns(e){let t=p(null)
,n=p(0)
,r=c(null)
,i=e=>{t.value=e,n.value+=1,r.current?.focus()
}
;return w(`section`,{class:`flow-trial`,"aria-labelledby":`flow-trial-title`,children:[w(`div`,{class:`row flow-head`,children:[w(`h2`,{id:`flow-trial-title`,class:`grow`,tabIndex:-1,ref:r,children:B(`trial`)}),t.value&&w(E,{small:!0,bare:!0,onClick:()=>i(t.value),children:B(`trial.restart`)}),t.value&&w(E,{small:!0,bare:!0,onClick:()=>i(null),children:B(`trial.stop`)})]}),w(`div`,{hidden:t.value!==null,children:w(es,{catalog:e.catalog,onStart:i})}),t.value&&w(rs,{...e,script:t.value},n.value)]})}
function rs({name:e,catalog:t,reached:n,script:r}){let a=P()
,o=p([])
,u=c(null)
,d=c(null)
,f=()=>!!a.check.value?.outcome?.errors.length
,{data:m,problem:h}=g(async()=>{let[t,n]=[a.entries.peek().map(dt),o.peek()]
;if(f()||t.length>0&&!a.isChecked.peek())return d.current;let i={edits:t,script:{...r,actions:n}}
;return{...await ee(`POST /v1/admin/flows/{name}/trial`,{path:{name:e},body:i,timeoutMs:ot}),sent:n}},e,JSON.stringify([rt.value,a.isChecked.value&&a.check.value?.input,o.value]))
,_=m.value
;d.current=_,l(()=>u.current?.scrollTo(0,u.current.scrollHeight),[_]),i(()=>(n.value=_?.entries.findLast(({kind:e})=>e===`step`)?.name,()=>n.value=void 0),[_]);
let v=e=>{o.value=[...o.value.slice(0,_?.sent===o.value?_.played:void 0),e],document.activeElement?.closest(`.flow-composer`)||u.current?.focus()
}
,y=_?.entries.filter(({kind:e})=>e!==`step`)??[]
;return w(s,{children:[w(`div`,{class:`flow-log`,role:`log`,"aria-labelledby":`flow-trial-title`,tabIndex:0,ref:u,children:y.map((e,n)=>w(is,{entry:e,catalog:t,pause:e.after_ms-(y[n-1]?.after_ms??0)},n))}),_?.template_errors.map(t=>w(F,{kind:`warning`,children:B(`trial.templateFailed`,{error:t.replace(`flow.${e}.`,``)})},t)),f()?w(F,{kind:`warning`,children:B(`trial.invalid`)}):h.value?w(F,{kind:`error`,children:it(h.value.details)}):_&&w(ts,{trial:_,onAct:v})]})}
function is({entry:{kind:e,name:t,text:n},catalog:r,pause:i}){return e===`step`?null:w(s,{children:[i>0&&w(`p`,{class:`flow-event`,children:B(`trial.later`,{time:function(e){let[t,n]=e>=1728e5?[864e5,`d`]:e>=72e5?[36e5,`h`]:e>=12e4?[6e4,`m`]:[1e3,`s`]
;return at({"x-kind":`duration`},`${Math.ceil(e/t)}${n}`)}(i)})}),e===`customer`||e===`message`||e===`note`?w(`p`,{class:`flow-bubble flow-${e}`,dir:`auto`,children:[e===`note`?w(`b`,{children:[B(`trial.note`),` `]}):w(`span`,{class:`unseen`,children:[t,`: `]}),n]}):w(`p`,{class:`flow-event`,children:B(`trial.${e}`,{name:e===`queued`?ut(r,`queue`,t):t,text:n})})]})}
var as=1e3
;function os({stored:e,values:t,errors:n,warnings:r}){let i=P()
,a=lt(...nr)
,s=p(`diagram`)
,c=p(0)
,l=p(void 0)
,u=p([])
,[d,f,m]=[String(t.toml),t.steps,s.value===`text`]
,{data:h,problem:_}=function(e,t){return g(async()=>t&&ee(`POST /v1/admin/flows/{name}/convert`,{path:{name:e},body:t}),JSON.stringify([e,t]))}(e.name,m?f&&t:d?{toml:d}:void 0)
,[v,y]=[f??h.value?.steps,f?h.value?.toml:d]
,b=N(u.value.at(-1)?.after,t)?u.value:[]
,x=b.at(-1)
,S=(n,r)=>{let a=j({toml:d},`steps`,N(n,h.value?.steps)?void 0:n)
,o=r?0:Date.now()
,s=x&&!r&&o-x.at<as
;u.value=s?b.with(-1,{...x,after:a,at:o}):[...b,{before:t,after:a,at:o}].slice(-50),i.put(e,a)
}
,C=()=>{u.value=b.slice(0,-1),x&&i.put(e,x.before)
}
,T=w(`p`,{class:`soft flow-wide`,children:st(`loading`)})
;return a?w(`div`,{class:`admin-flow`,children:[w(`div`,{class:`row wrap flow-tools`,children:[w(`div`,{class:`flow-views`,role:`group`,"aria-label":B(`view`),children:[`diagram`,`text`].map(e=>w(E,{small:!0,bare:!0,"aria-pressed":s.value===e,onClick:()=>s.value=e,children:B(`view.${e}`)},e))}),!m&&w(E,{small:!0,bare:!0,icon:o,"aria-disabled":!x,onClick:C,children:B(`undo`)}),w(`span`,{class:`grow`}),w(ss,{name:e.name,catalog:a})]}),w(A.Provider,{value:{section:`flow`,name:e.name,isNew:!0,errors:n,warnings:r},children:_.value?w(`div`,{class:`flow-wide`,children:w(F,{kind:`error`,children:_.value.status===422?B(`unreadable`):it(_.value.details)})}):m?y===void 0?T:w(co,{text:y,onChange:t=>i.put(e,{toml:t})}):v?w(so,{flow:{steps:v,catalog:a},selected:c,reached:l.value,onChange:S}):T}),w(ns,{name:e.name,catalog:a,reached:l})]}):T}
function ss({name:e,catalog:n}){let r=P()
,i=n(`service`)
,a=i.filter(({values:t})=>t.flow===e)
,o=a.length>0?B(`usedBy`,{services:a.map(({title:e})=>e).join(`, `)}):B(`unused`)
;return w(`div`,{class:a.length>0?void 0:`flow-unused`,children:w(u,{label:o,icon:a.length>0?t:D,worded:!0,form:!0,children:w(`div`,{class:`admin-rows flow-services`,children:[w(`p`,{class:`soft`,children:B(`usedBy.help`)}),i.map(t=>{let n=t.base?.flow===e?void 0:t.base?.flow
;return w(se,{checked:a.includes(t),onToggle:()=>r.put(t,j(t.values,`flow`,a.includes(t)?n:e)),children:t.title},t.name)})]})})})}
export{os as default};
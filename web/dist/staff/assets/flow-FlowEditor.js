import{Br as i,D as a,Dr as c,Ft as u,Gt as e,Jt as t,Lr as o,Mr as s,Ot as n,Qr as l,Tt as r,Ut as d,Vn as f,Wt as p,Xr as m,Yr as A,Zr as k,_r as _,an as G,at as q,ct as b,dn as x,ei as ee,ft as te,gn as R,jt as ne,lt,mn as C,nn,ti as K,tn as z,un,vr as oe,vt as L,wt as se,yn as D,yt as O}from"./shared.js";import{f as ce,g,h,i as le,l as ue,r as de}from"./Fields.js";import{G as et,S as tt,V as nt,Z as rt,_ as it,a as at,f as ot,g as st,ot as j,rt as M,tt as N,ut}from"./words.js";import{i as re,r as ct}from"./catalog.js";import{a as P,c as dt}from"./Link.js";import{t as F}from"./Notice.js";import{A as I,C as en,D as tn,E,O as ie,S,T,_ as rn,a as an,b as on,c as B,d as sn,f as cn,g as ln,h as ae,k as dn,l as V,m as er,o as tr,p as H,r as U,s as W,t as nr,u as rr,v,w,y}from"./templates.js";import{t as ir}from"./Tile.js";import{a as ar,c as or,i as sr,l as cr,n as lr,o as ur,r as dr,s as ei,t as ti}from"./edit.js";import{t as J}from"./name.js";import{t as ni}from"./Fold.js";import{n as ri}from"./Prose.js";var ii={say:r,ask:e,queue:p,pass:x,close:n,bot:se,set:un,wait:ne,call:d,mail:t}
,ai=20
,oi=28
,si=7
,ci=22
,li=42
,ui=12
,Y=({label:e,onClick:t})=>D(`button`,{type:`button`,class:`flow-add`,"aria-label":e,title:e,onClick:t,children:D(z,{size:`small`})})
;function di(e){let{steps:t}=e.flow
,{boxes:n,arrows:r,width:i,height:a}=function(e){let t=li
,n=[`M120 0v${t-1}`]
,r=[...e,void 0].map((r,i)=>{let a=r?en(e,i):[]
,o=r&&!(`next`in r)&&v(r)!==`queue`
,s=a.find(({kind:e})=>e===`next`&&o)
,c=a.filter(e=>e!==s)
,l=r?1+Number(`if`in r)+Number(v(r)!==`pass`):1
,u={step:r,top:t,height:14+ai*l+oi*c.length,exits:c,down:s}
,d=s?li:ci
;return a.some(({to:e})=>e===i+1)&&n.push(`M120 ${t+u.height}v${d-1}`),t+=u.height+d,u})
,i=r.flatMap(e=>e.exits.flatMap(({from:t,to:n},i)=>{let[a,o]=[r[n],e.top+e.height-oi*(e.exits.length-i-.5)]
;return a&&n!==t+1?[[o,a.top+si+ai/2]]:[]}))
,a=function(e){let t=[]
,n=[]
,r=e.map(([e,t],n)=>({index:n,low:Math.min(e,t),high:Math.max(e,t)}))
;for(let{index:e,low:i,high:a}
of r.sort((e,t)=>e.high-e.low-(t.high-t.low))){let r=t.findIndex(e=>e.every(([e,t])=>t<i||e>a))
,o=r<0?t.length:r
;t[o]=[...t[o]??[],[i,a]],n[e]=o
}return n}(i)
,o=e=>258+ui*e
,s=i.map(([e,t],n)=>`M240 ${e}H${o(a[n]??0)}V${t}H242`)
;return{boxes:r,arrows:[...n,...s],width:o(Math.max(2,...a))+4,height:t-ci+1}}(t)
;return D(`div`,{class:`admin-diagram`,dir:`ltr`,style:{width:`${i}px`,height:`${a}px`,"--box":`240px`},children:[D(`svg`,{width:i,height:a,"aria-hidden":`true`,children:[D(`marker`,{id:`arrow`,viewBox:`0 0 8 8`,refX:`7`,refY:`4`,markerWidth:`7`,markerHeight:`7`,orient:`auto`,children:D(`path`,{d:`M1 1l6 3-6 3`})}),r.map(e=>D(`path`,{d:e,"marker-end":`url(#arrow)`},e))]}),D(Y,{label:I(`add.first`),onClick:()=>e.onAdd(S(t,-1))}),D(`ol`,{"aria-label":I(`diagram`),children:n.map((n,r)=>D(`li`,{class:n.step?T(t,r)?`after`:``:`flow-end`,style:{top:`${n.top}px`,height:`${n.height}px`},children:n.step?D(ea,{...e,...n,step:n.step,index:r}):I(`end`)},r))})]})}
function ea({flow:e,step:t,index:n,exits:r,down:i,selected:a,reached:o,unreachable:s,hasError:c,onSelect:l,onAdd:u}){let d=c(n)?R:ii[v(t)]
,[f,p]=[n+1,ae(e,t)]
,m=`if`in t&&I(`if`,{condition:tr(e).get(String(t.if))??String(t.if)})
;return D(K,{children:[D(`button`,{type:`button`,class:`flow-step`,"aria-current":n===a,onClick:()=>l(n),children:[D(`span`,{class:`row ${c(n)?`flow-error`:``}`,children:[D(d,{size:`small`}),D(`b`,{class:`grow cut`,children:`${f}. ${V(t)}`}),c(n)?D(`span`,{children:I(`hasError`)}):s.includes(n)?D(`span`,{class:`flow-unreachable`,children:I(`unreachable`)}):o===E(t)?D(`span`,{class:`flow-reached`,children:I(`reached`)}):T(e.steps,n)&&D(`span`,{class:`soft`,children:I(`afterChat`)})]}),m&&D(`span`,{class:`cut soft`,title:m,children:m}),D(`span`,{class:`cut`,dir:`auto`,title:p,children:p})]}),r.map(n=>D(`div`,{class:`flow-exit`,children:[D(`span`,{class:`grow cut`,children:W(t,n)}),` `,D(`span`,{class:`soft`,children:[`→ `,(t=>t<0?`?`:t===e.steps.length?I(`end`):t+1)(n.to)]}),n.kind!==`closed`&&D(Y,{label:I(`add.branch`,{number:f,branch:W(t,n)}),onClick:()=>u(n)})]},`${n.kind} ${n.result}`)),i&&D(Y,{label:I(`add.after`,{number:f}),onClick:()=>u(i)})]})}
var X=()=>nt(tt(`flow`))
,Z=e=>B(`key.${e}`)??_(e)
;function ta({select:e,instead:t}){let{errors:n,warnings:r}=A(h)
;return e([...n,...r]).map(e=>D(`p`,{class:n.includes(e)?`error`:`warning`,children:[D(R,{size:`small`}),t??D(ri,{text:(e=>e.startsWith(`has no action`)?I(`noTarget`):lt(e).replace(/`(\w+)`/g,(e,t)=>`“${B(`key.${t}`)??t}”`))(e.message),lang:b(e.message)})]},e.message))}
function Q({index:e,step:t,name:n,isGroup:r,children:i}){let a=l()
,o=t=>g(t,[String(e+1),n],!0)
,s=o(A(h).errors).length>0
,[c,u]=[{"aria-describedby":`${a}-notes`},B(`help.${n}`)]
;return D(`div`,{class:`admin-field wide`,...r&&{role:`group`,"aria-labelledby":`${a}-label`,...c},children:[r?D(`span`,{id:`${a}-label`,children:Z(n)}):D(`label`,{for:a,children:Z(n)}),D(`div`,{children:[i({id:a,...c,"aria-invalid":s||void 0}),D(`div`,{id:`${a}-notes`,class:`admin-notes`,children:[D(ta,{select:o,instead:t[n]===``?I(`required`):void 0}),u&&D(`p`,{children:u})]})]})]})}
var na={save:`customer.`,set:`system.`,keep:`system.`}
,ra=/^(customer|staff|system)\.|^(disposition|idle_(alert|close)_after)$/
,ia=(e,t)=>N(e)?Object.fromEntries(Object.entries(e).map(([e,n])=>[t(e),n])):t(String(e))
;function aa(e){let{flow:t,index:n,step:r,name:i,onChange:a}=e
,[o,s]=[et(X(),[i]),[String(n+1),i]]
,[c=``,l,u]=[na[i],r[i],rr(t.steps)]
,d=e=>e.startsWith(c)&&f(e.slice(c.length))===e?e.slice(c.length):e
,f=e=>ra.test(e)&&(i!==`save`||e.includes(`.`))?e:c+e
,p=l===void 0?void 0:sn(c?ia(l,d):l,t.steps)
,m=e=>{let t=j(r,i,e===void 0?void 0:cn(c?ia(e,f):e,[...u]))
,n=v(r)
;a(v(t)===n?t:{...t,[n]:n===`set`?{}:``})
}
,A=e=>{let t=(t=``)=>`${String(t).trimEnd()} ${e}`.trimStart()
;m(N(p)?Object.fromEntries(Object.entries(p).map(([e,n])=>[e,t(n)])):t(p))
}
,k=Z(i)
;return D(Q,{...e,isGroup:!le(o,s),children:e=>D(`div`,{class:`admin-rows flow-control`,children:[D(de,{schema:o,path:s,value:p,base:void 0,label:k,required:i===v(r),input:e,onChange:m}),(o[`x-kind`]===`localized`||i===`mail`)&&D(`select`,{class:`field fit quiet`,"aria-label":I(`placeholder.label`,{label:k}),value:``,onChange:({currentTarget:e})=>A(e.value),children:[D(`option`,{value:``,children:I(`placeholder`)}),[...u.keys()].map(e=>D(`option`,{children:e},e))]})]})})}
var $=`?`
;function oa(e){let{flow:t,step:n,onChange:r}=e
,[a,o]=[tr(t),String(n.if??``)]
,s=i(!1)
,c=s.value||o!==``&&!a.has(o)
,l=(e,t)=>{s.value=t,r(j(n,`if`,e||void 0))
}
;return D(Q,{...e,name:`if`,children:e=>D(`div`,{class:`admin-rows`,children:[D(`select`,{...e,class:`field`,value:c?$:o,onChange:({currentTarget:{value:e}})=>l(e===$?o:e,e===$),children:[D(`option`,{value:``,children:I(`if.always`)}),[...a].map(([e,t])=>D(`option`,{value:e,children:I(`if`,{condition:t})},e)),D(`option`,{value:$,children:I(`if.custom`)})]}),c&&D(`input`,{class:`field`,"aria-label":I(`if.custom`),spellcheck:!1,value:o,onInput:({currentTarget:e})=>l(e.value,!0)})]})})}
var sa=20
,ca=40
,la=e=>e.length>ca?`${e.slice(0,ca)}…`:e
;function ua({flow:e,index:t,step:n,result:r,onChange:i}){let{steps:a}=e
,o=r===void 0?n.next:rt(n.on,r)
,s=ie(a,t)
,c=r===void 0?W(n,S(a,t)):H(n,r)
,l=on(n)?`jump.askAgain`:t+1<a.length?`jump.below`:`end`
;return D(`label`,{class:`flow-jump`,children:[D(`span`,{dir:`auto`,children:c}),D(`select`,{class:`field`,value:String(o??``),onChange:({currentTarget:e})=>i(cr(n,r,e.value||void 0)),children:[D(`option`,{value:``,children:I(r===void 0?l:`jump.none`)}),o!==void 0&&!s.includes(w(a,o))&&D(`option`,{children:String(o)}),s.map(t=>{let n=a[t]??{}
;return D(`option`,{value:E(n),children:[`${t+1}. ${V(n)}`,la(ae(e,n))].filter(Boolean).join(`: `)},t)})]})]})}
function da(e){let{step:t}=e
,n=i(``)
,r=i([])
,a=new Set([...y(t),...tn(t),...r.value])
,o=()=>{r.value=[...r.value,n.value.trim()].filter(Boolean),n.value=``
}
;return D(Q,{...e,name:`next`,isGroup:!0,children:()=>D(`div`,{class:`admin-rows`,children:[[...a].map(t=>D(ua,{...e,result:t},t)),D(ua,{...e}),v(t)===`bot`&&D(`div`,{class:`flow-custom`,children:[D(`label`,{class:`labelled grow`,children:[D(`span`,{class:`soft`,children:I(`jump.custom`)}),D(`input`,{class:`field`,value:n.value,onInput:({currentTarget:e})=>n.value=e.value,onKeyDown:({key:e})=>e===`Enter`&&o()})]}),D(L,{icon:z,iconLabel:I(`jump.add`),onClick:o})]})]})})}
function eo(e){let{step:t,onChange:n}=e
,r=y(t).map(e=>({text:e,target:rt(t.on,e)}))
,a=i(r)
,o=M(or(t,a.value),t)?a.value:r
,s=e=>{a.value=e,n(or(t,e))
}
,c=o.at(-1)?.text===``||o.length>=sa?o:[...o,{text:``}]
;return D(Q,{...e,name:`choices`,isGroup:!0,children:()=>D(`div`,{class:`admin-rows`,children:c.map((e,t)=>D(`div`,{class:`row`,children:[D(`input`,{class:`field`,dir:`auto`,"aria-label":I(`answer`,{number:t+1}),placeholder:I(`answer.new`),value:e.text,onInput:({currentTarget:n})=>s(o.toSpliced(t,1,{...e,text:n.value}))}),e.text&&D(ce,{label:e.text,onRemove:()=>s(o.toSpliced(t,1))})]},t))})})}
var to=[`choices`,`expect`,`save`,`announce`,`add_tags`,`send`,`keep`,`subject`]
,no=[`step`,`if`,`on`,`next`]
;function ro({flow:e,index:t,onChange:n}){let{steps:r}=e
,a=r[t]??{}
,o=i(a).value
,[s,c]=[v(a),function(e){return[X().anyOf?.find(({title:t})=>t===v(e)),X()].flatMap(e=>e?.[`x-order`]??[]).filter(t=>!no.includes(t)&&(t in e||!(t===`within`&&tn(e).length===0||t===`expect`&&y(e).length>0)))}(a)]
,l={flow:e,index:t,step:a,onChange:e=>n(r.with(t,e))}
,u=c.filter(e=>e===s||to.includes(e)||e in o)
,d=e=>e===`choices`?D(eo,{...l},e):D(aa,{...l,name:e},e)
,f=({key:e=``})=>{let[n,r=``]=e.split(`.`)
;return n===String(t+1)&&![...c,`if`,`next`].includes(r)}
,p=e=>({disabled:!r[e]||[a,r[e]].some(e=>E(e)===`closed`),onClick:()=>n(r.toSpliced(t,1).toSpliced(e,0,a),e)})
;return D(K,{children:[D(`div`,{class:`row flow-head`,children:[D(`h2`,{id:`flow-step-title`,class:`grow`,tabIndex:-1,children:`${t+1}. ${V(a)}`}),D(L,{bare:!0,small:!0,icon:C,iconLabel:I(`moveUp`),...p(t-1)}),D(L,{bare:!0,small:!0,icon:C,class:`flow-down`,iconLabel:I(`moveDown`),...p(t+1)}),D(L,{bare:!0,small:!0,disabled:r.length===1,onClick:()=>n(ar(r,t),Math.max(0,t-1)),children:I(`remove`)})]}),D(`div`,{class:`admin-notes`,children:D(ta,{select:e=>e.filter(f)})}),D(`div`,{class:`admin-fields`,children:[u.map(d),D(oa,{...l,onChange:`if`in a?l.onChange:e=>n(ei(r.with(t,e),t))}),s!==`close`&&D(da,{...l}),D(ni,{title:I(`more`),reveal:!1,children:[c.filter(e=>!u.includes(e)).map(d),E(a)!==`closed`&&D(io,{flow:e,index:t,onChange:n})]})]})]})}
function io({flow:{steps:e},index:t,onChange:n}){let r=i(E(e[t]))
,a=n=>n!==``&&n!==`closed`&&[-1,t].includes(w(e,n))
,o=i=>{r.value=i,a(J(`flow`,i))&&n(ur(e,t,J(`flow`,i)))
}
,s=a(J(`flow`,r.value))?void 0:I(`nameTaken`)
;return D(O,{label:I(`key.step`),value:r.value,error:s,onInput:({currentTarget:e})=>o(e.value)})}
function ao({flow:e,selected:t,reached:n,onChange:r}){let{steps:a}=e
,{errors:o}=A(h)
,s=i(null)
,c=i(0)
,[l,u]=[Math.min(t.value,a.length-1),s.value]
;k(()=>{c.value!==0&&(document.querySelector(`.flow-step[aria-current=true]`)?.scrollIntoView({block:`nearest`}),document.getElementById(`flow-step-title`)?.focus())
},[c.value]);
let d=e=>{t.value=e,c.value+=1
}
,f=(e,t)=>{r(e,t!==void 0),t!==void 0&&d(t)
}
,p=u===`closed`||u!==null&&T(a,u.from)
,m=(e,t)=>{let n=e===`closed`?{...t,step:rn}:sr(a,t)
,r=e===`closed`?[...a,n]:dr(a,e,n,U(p))
,i=w(r,E(n))
;s.value=null;
let o=v(n)===`pass`?lr(r,i,U(p)):ei(r,i)
;f(ti(o,i,U(p)),i)
}
,_=e.catalog(`service`).map(({values:e})=>String(e.wake_step??``))
,G=dn(a,_)
;return D(K,{children:[D(`div`,{class:`flow-picture`,children:[G.length>0&&D(F,{kind:`warning`,children:I(`unreachable.about`,{count:G.length,numbers:G.map(e=>e+1).join(`, `)})}),D(di,{flow:e,selected:l,reached:n,unreachable:G,hasError:e=>g(o,[String(e+1)],!0).length>0,onSelect:d,onAdd:e=>s.value=e}),w(a,`closed`)<0&&D(L,{small:!0,bare:!0,icon:z,onClick:()=>s.value=`closed`,children:I(`add.afterChat`)})]}),D(`section`,{class:`flow-form`,"aria-labelledby":`flow-step-title`,children:D(ro,{flow:e,index:l,onChange:f},`${c.value} ${l}`)}),u&&D(te,{title:I(`add`),onClose:()=>s.value=null,children:D(`div`,{class:`admin-choice-tiles`,children:ln.filter(e=>!p||![`bot`,`close`].includes(e)).map(t=>{let n=an(t,e)
,r=!n&&B(`needs.${t}`)||I(`action.${t}.detail`)
;return D(ir,{icon:ii[t],title:I(`action.${t}`),detail:r,onSelect:n&&(()=>m(u,n))},t)})})})]})}
function oo({text:e,onChange:t}){let{errors:n,warnings:r}=A(h)
,i=m(null)
,a=e.split(`
`)
,o=e=>{let t=a.slice(0,e-1).reduce((e,t)=>e+t.length+1,0)
;i.current?.focus({preventScroll:!0}),i.current?.setSelectionRange(t,t+(a[e-1]?.length??0)),i.current?.previousElementSibling?.children[e-1]?.scrollIntoView({block:`nearest`})
}
,s=[...n,...r]
,c=e=>e?n.includes(e)?`error`:`warning`:``
;return D(`div`,{class:`flow-wide`,children:[D(`div`,{class:`editor`,dir:`ltr`,children:[D(`div`,{class:`numbers`,"aria-hidden":`true`,children:a.map((e,t)=>D(`div`,{class:c(s.find(({line:e})=>e===t+1)),children:t+1},t))}),D(`textarea`,{ref:i,"aria-label":I(`text`),"aria-describedby":`flow-findings`,"aria-invalid":n.length>0||void 0,wrap:`off`,spellcheck:!1,autocapitalize:`off`,rows:a.length+1,value:e,onInput:({currentTarget:e})=>t(e.value)})]}),D(`div`,{id:`flow-findings`,class:`admin-notes`,children:s.map((e,t)=>D(`p`,{class:c(e),children:[e.line!==void 0&&D(`button`,{type:`button`,onClick:()=>o(e.line??1),children:I(`line`,{line:e.line})}),D(`span`,{lang:b(e.message),children:oe(lt(e.message))})]},t))})]})}
var so=e=>t=>{t.preventDefault();
let n=t.currentTarget
,r=[...new FormData(n)].map(([e,t])=>[e,String(t).trim()])
;e(Object.fromEntries(r.filter(([,e])=>e)),n)
}
;function co({catalog:e,onStart:t}){let n=e(`service`).map(({name:e,title:t})=>({value:e,label:t}))
,r=[...new Set([o.value.slice(0,2),...s])]
;return n.length===0?D(`p`,{class:`soft`,children:I(`needs.service`)}):D(`form`,{class:`admin-rows`,onSubmit:so(({service:e,unstaffed:n,signedIn:r,...i})=>t({service:e,unstaffed:!!n,begin:r?{...i,identity:`trial`}:i})),children:[D(`p`,{class:`soft`,children:I(`trial.help`)}),D(L,{type:`submit`,children:I(`trial.start`)}),D(`details`,{children:[D(`summary`,{children:I(`trial.circumstances`)}),D(`div`,{class:`admin-rows`,children:[n.length>1&&D(O,{name:`service`,label:I(`trial.service`),choices:n,emptyLabel:I(`trial.anyService`)}),D(O,{name:`at`,type:`datetime-local`,label:I(`trial.at`),defaultValue:function(){let e=new Date
;for(;e.getUTCDay()%6==0;)e.setUTCDate(e.getUTCDate()+1);
return`${e.toISOString().slice(0,10)}T12:00`}()}),D(O,{name:`customer`,label:I(`var.nick`),defaultValue:`Maria`}),D(O,{name:`contact.email`,label:I(`var.contact.email`)}),D(O,{name:`customer.language`,label:I(`trial.language`),choices:r.map(e=>({value:e,label:c(e)}))}),[`signedIn`,`unstaffed`].map(e=>D(`label`,{class:`admin-check`,children:[D(`input`,{type:`checkbox`,name:e}),I(`trial.${e}`)]},e))]})]})]})}
function lo({trial:{entries:e,possible:t,expected_values:n},onAct:r}){let i=t.includes(`say`)
,a=e.findLast(({kind:e,choices:t})=>t.length>0||e!==`message`)
,o=e=>so((t,n)=>{let i=e(t)
;i&&r(i),n.reset()
})
,s=[`solved`,`agent`,`failed`].map(e=>({value:e,label:H({},e)}))
;return D(K,{children:[D(`div`,{class:`row wrap flow-answers`,children:i&&a?.choices.map(e=>D(L,{small:!0,onClick:()=>r({kind:`say`,text:e}),children:e},e))}),t.includes(`bot`)&&D(`form`,{class:`admin-rows`,onSubmit:o(({text:e,result:t})=>({kind:`bot`,text:e,result:t})),children:[D(O,{name:`text`,label:I(`trial.botText`),autocomplete:`off`}),D(O,{name:`result`,label:I(`trial.botResult`),choices:s,emptyLabel:I(`trial.botContinues`)}),D(L,{type:`submit`,small:!0,children:I(`trial.bot`)})]}),t.includes(`respond`)&&D(`form`,{class:`admin-rows`,onSubmit:o(e=>({kind:`respond`,values:e})),children:[n.map(e=>D(O,{name:e,label:er(e),autocomplete:`off`},e)),D(L,{type:`submit`,small:!0,children:I(`trial.respond`)})]}),D(`form`,{class:`row flow-composer`,onSubmit:o(({text:e})=>e&&i?{kind:`say`,text:e}:void 0),children:[D(`input`,{name:`text`,class:`field`,dir:`auto`,autocomplete:`off`,maxLength:2e3,readOnly:!i,"aria-label":I(`trial.write`),placeholder:I(i?`trial.write`:`trial.closed`)}),D(L,{type:`submit`,icon:G,iconLabel:I(`trial.send`),"aria-disabled":!i})]}),D(`div`,{class:`row wrap`,children:[`accept`,`end`,`reject`,`wait`].filter(e=>t.includes(e)).map(e=>D(L,{small:!0,onClick:()=>r({kind:e}),children:I(`trial.${e}`)},e))})]})}
function uo(e){let t=i(null)
,n=i(0)
,r=m(null)
,a=e=>{t.value=e,n.value+=1,r.current?.focus()
}
;return D(`section`,{class:`flow-trial`,"aria-labelledby":`flow-trial-title`,children:[D(`div`,{class:`row flow-head`,children:[D(`h2`,{id:`flow-trial-title`,class:`grow`,tabIndex:-1,ref:r,children:I(`trial`)}),t.value&&D(L,{small:!0,bare:!0,onClick:()=>a(t.value),children:I(`trial.restart`)}),t.value&&D(L,{small:!0,bare:!0,onClick:()=>a(null),children:I(`trial.stop`)})]}),D(`div`,{hidden:t.value!==null,children:D(co,{catalog:e.catalog,onStart:a})}),t.value&&D(es,{...e,script:t.value},n.value)]})}
function es({name:e,catalog:t,reached:n,script:r}){let a=P()
,o=i([])
,s=m(null)
,c=m(null)
,l=()=>!!a.check.value?.outcome?.errors.length
,{data:u,problem:d}=q(async()=>{let[t,n]=[a.entries.peek().map(dt),o.peek()]
;if(l()||t.length>0&&!a.isChecked.peek())return c.current;let i={edits:t,script:{...r,actions:n}}
;return{...await f(`POST /v1/admin/flows/{name}/trial`,{path:{name:e},body:i,timeoutMs:st}),sent:n}},e,JSON.stringify([it.value,a.isChecked.value&&a.check.value?.input,o.value]))
,p=u.value
;c.current=p,k(()=>s.current?.scrollTo(0,s.current.scrollHeight),[p]),ee(()=>(n.value=p?.entries.findLast(({kind:e})=>e===`step`)?.name,()=>n.value=void 0),[p]);
let A=e=>{o.value=[...o.value.slice(0,p?.sent===o.value?p.played:void 0),e],document.activeElement?.closest(`.flow-composer`)||s.current?.focus()
}
,_=p?.entries.filter(({kind:e})=>e!==`step`)??[]
;return D(K,{children:[D(`div`,{class:`flow-log`,role:`log`,"aria-labelledby":`flow-trial-title`,tabIndex:0,ref:s,children:_.map((e,n)=>D(ts,{entry:e,catalog:t,pause:e.after_ms-(_[n-1]?.after_ms??0)},n))}),p?.template_errors.map(t=>D(F,{kind:`warning`,children:I(`trial.templateFailed`,{error:t.replace(`flow.${e}.`,``)})},t)),l()?D(F,{kind:`warning`,children:I(`trial.invalid`)}):d.value?D(F,{kind:`error`,children:at(d.value.details)}):p&&D(lo,{trial:p,onAct:A})]})}
function ts({entry:{kind:e,name:t,text:n},catalog:r,pause:i}){return e===`step`?null:D(K,{children:[i>0&&D(`p`,{class:`flow-event`,children:I(`trial.later`,{time:function(e){let[t,n]=e>=1728e5?[864e5,`d`]:e>=72e5?[36e5,`h`]:e>=12e4?[6e4,`m`]:[1e3,`s`]
;return ot({"x-kind":`duration`},`${Math.ceil(e/t)}${n}`)}(i)})}),e===`customer`||e===`message`||e===`note`?D(`p`,{class:`flow-bubble flow-${e}`,dir:`auto`,children:[e===`note`?D(`b`,{children:[I(`trial.note`),` `]}):D(`span`,{class:`unseen`,children:[t,`: `]}),n]}):D(`p`,{class:`flow-event`,children:I(`trial.${e}`,{name:e===`queued`?ct(r,`queue`,t):t,text:n})})]})}
var ns=1e3
;function rs({stored:e,values:t,errors:n,warnings:r}){let a=P()
,o=re(...nr)
,s=i(`diagram`)
,c=i(0)
,l=i(void 0)
,u=i([])
,[d,p,m]=[String(t.toml),t.steps,s.value===`text`]
,{data:A,problem:k}=function(e,t){return q(async()=>t&&f(`POST /v1/admin/flows/{name}/convert`,{path:{name:e},body:t}),JSON.stringify([e,t]))}(e.name,m?p&&t:d?{toml:d}:void 0)
,[_,G]=[p??A.value?.steps,p?A.value?.toml:d]
,b=M(u.value.at(-1)?.after,t)?u.value:[]
,x=b.at(-1)
,ee=(n,r)=>{let i=j({toml:d},`steps`,M(n,A.value?.steps)?void 0:n)
,o=r?0:Date.now()
,s=x&&!r&&o-x.at<ns
;u.value=s?b.with(-1,{...x,after:i,at:o}):[...b,{before:t,after:i,at:o}].slice(-50),a.put(e,i)
}
,te=()=>{u.value=b.slice(0,-1),x&&a.put(e,x.before)
}
,R=D(`p`,{class:`soft flow-wide`,children:ut(`loading`)})
;return o?D(`div`,{class:`admin-flow`,children:[D(`div`,{class:`row wrap flow-tools`,children:[D(`div`,{class:`flow-views`,role:`group`,"aria-label":I(`view`),children:[`diagram`,`text`].map(e=>D(L,{small:!0,bare:!0,"aria-pressed":s.value===e,onClick:()=>s.value=e,children:I(`view.${e}`)},e))}),!m&&D(L,{small:!0,bare:!0,icon:nn,"aria-disabled":!x,onClick:te,children:I(`undo`)}),D(`span`,{class:`grow`}),D(is,{name:e.name,catalog:o})]}),D(h.Provider,{value:{section:`flow`,name:e.name,isNew:!0,errors:n,warnings:r},children:k.value?D(`div`,{class:`flow-wide`,children:D(F,{kind:`error`,children:k.value.status===422?I(`unreadable`):at(k.value.details)})}):m?G===void 0?R:D(oo,{text:G,onChange:t=>a.put(e,{toml:t})}):_?D(ao,{flow:{steps:_,catalog:o},selected:c,reached:l.value,onChange:ee}):R}),D(uo,{name:e.name,catalog:o,reached:l})]}):R}
function is({name:e,catalog:t}){let n=P()
,r=t(`service`)
,i=r.filter(({values:t})=>t.flow===e)
,o=i.length>0?I(`usedBy`,{services:i.map(({title:e})=>e).join(`, `)}):I(`unused`)
;return D(`div`,{class:i.length>0?void 0:`flow-unused`,children:D(a,{label:o,icon:i.length>0?u:R,worded:!0,form:!0,children:D(`div`,{class:`admin-rows flow-services`,children:[D(`p`,{class:`soft`,children:I(`usedBy.help`)}),r.map(t=>{let r=t.base?.flow===e?void 0:t.base?.flow
;return D(ue,{checked:i.includes(t),onToggle:()=>n.put(t,j(t.values,`flow`,i.includes(t)?r:e)),children:t.title},t.name)})]})})})}
export{rs as default};
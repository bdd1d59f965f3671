import{An as e,At as t,Cr as n,D as r,Dt as i,Et as a,F as o,Fn as s,Gn as c,Hr as l,In as u,Ir as d,Kr as f,Ln as p,Mr as m,Or as h,Ot as g,P as _,Pt as v,R as y,Rr as b,Rt as x,Sr as S,St as ee,Tr as C,Ur as w,Vt as T,Xr as E,_n as D,_r as O,_t as te,dn as ne,en as re,fr as k,gn as A,gr as ie,gt as j,hr as ae,ht as M,j as oe,jn as se,kt as ce,lr as le,nr as ue,qr as N,qt as de,sn as et,tr as tt,vr as P,xr as F,zn as nt,zr as I,zt as L}from"./shared.js";function rt({type:e,items:t}){return(e===`cards`?t.flatMap(({actions:e=[]})=>e.filter(({url:e})=>!e)):t).map(({id:e=``,title:t=``})=>({id:e,title:t}))}
function it(e,{picked:t=[],values:n={}}){let r=rt(e).filter(({id:e})=>t.includes(e))
,i=e.items.filter(({id:e})=>e&&n[e])
;return[...r.length?[r.map(({title:e})=>e).join(`, `)]:[],...i.map(({id:e=``,title:t=``})=>`${t}: ${n[e]}`)].join(`
`)}
var at=e=>e.map((e,t)=>`${t+1} ${e}`).join(`
`)
;function R(e,{items:t}){let n=new Set(t.map(({title:e})=>e?.trim().toLowerCase()).filter(Boolean))
,r=e.split(`
`)
,i=e=>{let t=e.trim().toLowerCase()
;return!t||n.has(t)||n.has(t.replace(/^(\d+|[-*•])[.):]?\s*/,``))}
,a=r.findLastIndex(e=>!i(e))
;return a<0?e:r.slice(0,a+1).join(`
`)}
function ot(e,t){let n=[]
;for(let r
 of e){let e=t(r)
,i=n.at(-1)
;i?.[0]===e?i[1].push(r):n.push([e,[r]])
}return n}
function st(e){return e.key===`Enter`&&!e.shiftKey&&!e.isComposing&&e.keyCode!==229}
var ct=String.raw`(?:https?://|www\.)[\p{L}\p{M}\p{N}!#-;=?-_{-~]+`
,lt=String.raw`\p{sc=Latin}\d`
,ut=`[${lt}-]{1,63}`
,dt=String.raw`[${lt}][${lt}._%+'-]{0,63}@(?:${ut}\.){1,8}\p{sc=Latin}{2,24}`
,en=RegExp(`(${ct})|${dt}`,`giu`)
,tn=String.raw`[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}\p{sc=Thai}]`
,nn=new RegExp(String.raw`[a-z\d]/?を|[a-z\d][.,:;!?)]?${tn}`,`iu`)
,rn=200
,an={")":`(`,"]":`[`,"}":`{`}
;function on(e){let t=nn.exec(e)
,n=t?t.index+t[0].replace(/[^!-~]+$/,``).length:e.length
,r=e.search(/[,;|](?:https?:\/\/|www\.)/i)
;r>=0&&(n=Math.min(n,r));
let i=[]
;for(let t=0
;t<n;t+=1){let r=e.charAt(t)
;`([{`.includes(r)?i.push({bracket:r,at:t}):an[r]&&i.pop()?.bracket!==an[r]&&(n=t)
}for(n=Math.min(n,i[0]?.at??n);n>0&&`.,:;!?'*`.includes(e.charAt(n-1));)--n;
return e.slice(0,n)}
function z(e){try{let t=new URL(/^www\./i.test(e)?`https://${e}`:e)
;return[`http:`,`https:`,`mailto:`].includes(t.protocol)&&!t.username&&!t.password?t.href:null}catch{return null}}
var sn=/(?:[\p{L}\p{M}\p{N}-]{1,63}\.){1,8}\p{L}[\p{L}\p{M}\p{N}-]{1,62}|\d{1,3}(?:\.\d{1,3}){3}/gu
,cn=/^[^.]+\.(?:pdf|docx?|xlsx?|pptx?|csv|txt|html?|php|json|js|png|jpe?g|gif)$/
,B=e=>new URL(z(e)??`about:blank`).hostname.replace(/^www\./,``)
;function ln(e,t){let{protocol:n,pathname:r}=new URL(t)
,i=n===`mailto:`
,a=e.normalize(`NFKC`).replace(/\p{Cf}/gu,``).toLowerCase()
,o=r.toLowerCase()
;if(i&&a.match(new RegExp(dt,`gu`))?.some(e=>e!==o))return!0;let s=B(i?`https://${o.split(`@`).at(-1)}`:t)
;return!i&&un(a).some(e=>typeof e!=`string`&&B(e.href)!==s)?!0:((i?a.replaceAll(o,` `):a).replace(/(\.\p{L}{2,24})\/\S*/gu,`$1`).match(sn)??[]).some(e=>!cn.test(e)&&!`.${s}`.endsWith(`.${B(`https://${e}`)}`))}
function un(e){let t=[]
,n=0
;en.lastIndex=0;
for(let r=0
;r<rn;r+=1){let r=en.exec(e)
;if(!r)break;let i=r[1]?on(r[1]):r[0]
,a=/^www/i.test(r[1]??``)&&(/\w/.test(e.charAt(r.index-1))||!/\..+\../.test(i))?null:z(r[1]?i:`mailto:${i.replaceAll(`%`,`%25`)}`)
;a&&(t.push(e.slice(n,r.index),{text:i,href:a}),n=r.index+i.length,en.lastIndex=n)
}return[...t,e.slice(n)].filter(Boolean)}
var V=b(null)
,dn=8
,er
;async function tr(){for(let e=0
;e<dn&&!V.peek();e+=1){let t=new URL(`assets/markdown.js${e?`?retry=${Date.now()}`:``}`,tt).href
;try{V.value=await import(t)
}catch{await new Promise(t=>setTimeout(t,50*2**e))
}}er=void 0
}
function nr(){return V.peek()?Promise.resolve():er??=tr()}
function H({href:e,dir:t,children:n}){return A(`a`,{href:e,title:e,dir:t,target:`_blank`,rel:`noopener noreferrer nofollow`,children:n})}
function U({text:e}){let t=I(()=>un(e),[e])
;return A(N,{children:t.map((e,t)=>typeof e==`string`?e:A(H,{href:e.href,dir:`ltr`,children:e.text},t))})}
function rr(e,t=!1){if(typeof e==`string`)return t?e:A(U,{text:e});let{tag:n,children:r,value:i}=e
,a=n===`a`&&!t?z(e.href??``):null
;if(n===`hr`)return A(`hr`,{});if(a&&ln(W(e),a)){let t=A(H,{href:a,dir:`ltr`,children:a.replace(/^mailto:/,``)})
;return[W(e),` (`,t,`)`]}let o=r.map(e=>rr(e,t||a!==null))
;return a?A(H,{href:a,children:o}):n===`a`?t||!e.href||e.href===W(e)?o:[o,` (${e.href})`]:E(n,n===`code`||n===`pre`?{dir:`ltr`}:{value:i},o)}
function ir({text:e,markdown:t}){let n=t?V.value?.parse:void 0
,r=I(()=>n?.(e)?.map(e=>rr(e))??A(U,{text:e}),[e,n])
;return A(`div`,{class:`text`,dir:`auto`,children:r})}
var W=e=>typeof e==`string`?e:e.children.map(W).join(``)+([`p`,`li`,`pre`].includes(e.tag)?` `:``)
,ar=e=>V.value?.parse(e)?.map(W).join(``).trim()??e
,or=(e,t)=>V.value?.toMarkup?.(e,t)??e
;function sr({content:e,given:t,pick:n}){let{type:r,items:i,multiple:a,button:o}=e
,s=ot(i,({section:e=``})=>e)
,c=e=>s.map(([t,n])=>A(`div`,{class:`picks ${r}`,...t?{role:`group`,"aria-label":t}:{},children:[t&&A(`b`,{class:`section`,children:t}),n.map(e)]},t))
;return n?a?A(`form`,{class:`rich`,onSubmit:e=>{e.preventDefault();
let t=new FormData(e.currentTarget).getAll(`picked`).map(String)
;t.length&&K(()=>n({picked:t}))(e)
},children:[c(e=>A(`label`,{class:`reply`,children:[A(`input`,{type:`checkbox`,name:`picked`,value:e.id}),A(cr,{item:e})]},e.id)),A(j,{type:`submit`,primary:!0,children:o||C(`write.send`)})]}):A(`div`,{class:`rich`,children:c(e=>A(`button`,{type:`button`,class:`reply`,onClick:K(()=>n({picked:[e.id??``]})),children:[A(cr,{item:e}),A(re,{mirror:!0})]},e.id))}):A(N,{children:c(e=>A(G,{item:e,isPicked:!!t?.picked?.includes(e.id??``)},e.id))})}
var cr=({item:{title:e,text:t}})=>A(`span`,{class:`grow`,dir:`auto`,children:[A(`b`,{children:e}),t&&A(`span`,{class:`soft`,children:t})]})
;function G({item:e,isPicked:t}){return A(`span`,{class:`reply ${t?`picked`:``}`,dir:`auto`,title:e.text,children:[t&&A(a,{size:`small`}),e.title]})}
var K=e=>({currentTarget:t})=>{let n=t instanceof Element?t.closest(`.roll`):null
;e(),n?.focus({preventScroll:!0})
}
;function lr({content:e,pictures:t}){return A(`div`,{class:`rich`,children:e.items.map(({title:n,text:r,image:i,url:a,file:o},s)=>A(`div`,{class:`slide`,children:[t&&A(ti,{url:i??(e.type===`media`?a:void 0)}),a?A(ei,{url:a,title:n||dr(a)}):A(ur,{title:n,file:o}),r&&A(`span`,{class:`soft`,dir:`auto`,children:A(U,{text:r})})]},s))})}
var ur=({title:e,file:t})=>A(`span`,{class:`row`,"data-file":t,children:[A(L,{}),A(`b`,{dir:`auto`,children:e})]})
,dr=e=>{let t=z(e)
;return t?new URL(t).host:e}
;function ei({url:e,title:t}){return/^https:\/\//i.test(e)?A(`a`,{class:`reply`,href:e,target:`_blank`,rel:`noopener noreferrer nofollow`,title:e,children:[A(T,{size:`small`}),A(`span`,{class:`grow`,dir:`auto`,children:t}),A(re,{mirror:!0})]}):A(`span`,{dir:`auto`,children:t})}
function ti({url:e}){return!e||!/^https:\/\//i.test(e)?null:A(`img`,{src:e,alt:``,loading:`lazy`,referrerpolicy:`no-referrer`,onError:({currentTarget:e})=>{e.hidden=!0
}})}
var ni={email:`email`,phone:`tel`,date:`date`}
,ri={email:`email`,phone:`tel`}
,ii=({at:e=``,minutes:t})=>t?`${F(e)} – ${F(Date.parse(e)+t*6e4)}`:F(e)
,ai={quick_replies:sr,list:sr,time:function({content:e,given:t,pick:n}){return A(`div`,{class:`rich`,children:ot(e.items,({at:e=``})=>ae(e)).map(([e,r])=>A(`div`,{class:`picks times`,role:`group`,"aria-label":e,children:[A(`b`,{class:`section`,children:e}),r.map(e=>n?A(`button`,{type:`button`,class:`reply`,title:P(e.at??``),onClick:K(()=>n({picked:[e.id??``]})),children:ii(e)},e.id):A(G,{item:{title:ii(e)},isPicked:!!t?.picked?.includes(e.id??``)},e.id))]},e))})},cards:function({content:e,given:t,pick:n,pictures:r}){return A(`ul`,{class:`deck`,children:e.items.map(({title:e,text:i,image:a,actions:o=[]},s)=>A(`li`,{class:`slide`,children:[r&&A(ti,{url:a}),A(`b`,{dir:`auto`,children:e}),i&&A(`span`,{class:`soft`,dir:`auto`,children:A(U,{text:i})}),o.map(({id:e=``,title:r=``,url:i})=>i?A(ei,{url:i,title:r},r):n?A(`button`,{type:`button`,class:`reply`,onClick:K(()=>n({picked:[e]})),children:r},e):A(G,{item:{title:r},isPicked:!!t?.picked?.includes(e)},e))]},s))})},form:function({content:e,given:t,pick:n}){let{items:r,button:i}=e
;return n?A(`form`,{class:`rich slide`,onSubmit:e=>{e.preventDefault();
let t=[...new FormData(e.currentTarget)].map(([e,t])=>[e,String(t).trim()])
,r=Object.fromEntries(t.filter(([,e])=>e))
;Object.keys(r).length&&K(()=>n({values:r}))(e)
},children:[r.map(({id:e=``,title:t,text:n,input:r=`text`,required:i=!1,choices:a})=>A(te,{name:e,label:t,hint:n??(i?void 0:C(`form.optional`)),required:i,type:ni[r]??`text`,inputMode:r===`number`?`decimal`:void 0,autocomplete:ri[r]??`on`,choices:r===`choice`?a?.map(e=>({value:e,label:e})):void 0,emptyLabel:C(`form.choose`)},e)),A(j,{type:`submit`,primary:!0,children:i||C(`write.send`)})]}):A(`dl`,{class:`filled`,children:r.map(({id:e=``,title:n})=>A(`div`,{children:[A(`dt`,{dir:`auto`,children:n}),A(`dd`,{dir:`auto`,children:t?.values?.[e]??`…`})]},e))})},link:lr,media:lr}
;function q({content:e,given:t,pick:n,pictures:r=!1}){let i=ai[e.type]
;return i?A(i,{content:e,given:t,pick:n,pictures:r}):null}
function oi({event:e,model:t,customer:n}){let{content:r,seq:i}=e
;if(!r)return null;let a=t.outbox.value.find(({frame:e,state:t})=>e.answer?.to===i&&t!==`refused`)
,o=t.answers.value.get(i)??a?.frame.answer
;if(!n)return A(q,{content:r,given:o});let s=n===`over`||!!o||r.type===`quick_replies`&&t.events.value.some(e=>e.seq>i&&e.type===`message`&&t.isMine(e.by))
;return s&&![`cards`,`link`,`media`].includes(r.type)?null:A(q,{content:r,given:o,pick:s?void 0:e=>n(it(r,e),{to:i,...e}),pictures:!0})}
var si={empty:`talk.endedEmpty`,longest_wait:`talk.endedWait`,idle:`talk.endedIdle`}
;function J(e){return h(e?.nick||C(`talk.someone`))}
var ci=(e,t)=>{let n=(e,n)=>{let r=t.party(n)
;return t.isMine(n)||!r||r.role===`flow`?null:C(e,{name:J(r)})}
;switch(e.type){case`joined`:return n(`talk.joined`,e.party.party);case`left`:return e.reason===`closed`?null:n(`talk.left`,e.party);case`away`:return n(`talk.away`,e.party);case`back`:return n(`talk.back`,e.party);case`message_deleted`:return C(`talk.retracted`);case`closed`:return C(si[e.why]??`talk.ended`);case`notice`:return e.kind===`nick`?C(`talk.renamed`,{name:h(e.nick)}):e.kind===`file`?C(`talk.file`,{name:J(t.party(e.by)),file:h(e.name)}):(e.kind,null);default:return e.type,null}}
,li=1e3
,ui=5e3
,di=class{constructor(e){this.sentAt=-1e3,this.isOn=!1,this.notify=e
}
typed(e){if(!e)return this.stop();clearTimeout(this.idleTimer),clearTimeout(this.sendTimer),this.idleTimer=setTimeout(()=>this.stop(),ui),this.sendTimer=setTimeout(()=>this.send(e),Math.max(0,this.sentAt+li-performance.now()))
}
stop(){clearTimeout(this.idleTimer),clearTimeout(this.sendTimer),this.isOn&&(this.isOn=!1,this.sentAt=-1e3,this.notify(!1,``))
}
send(e){this.isOn=!0,this.sentAt=performance.now(),this.notify(!0,e)
}
}
,ea=typeof CSS<`u`&&CSS.supports?.(`field-sizing`,`content`)
;function ta(e){let{draft:t,onSend:n,onTyping:r,onKey:i,before:a,after:o,focus:s}=e
,c=l(null)
,u=l(r)
;u.current=r;
let d=I(()=>new di((e,t)=>u.current?.(e,t)),[])
,p=t.value
;w(()=>{let{current:e}=c
;e&&(e.value!==p&&(e.value=p),ea||(e.style.height=`auto`,e.style.height=`${e.scrollHeight}px`))
},[p]),f(()=>(s&&c.current?.focus(),()=>d.stop()),[]);
let m=()=>{let e=c.current?.value.trimEnd()??``
;e.trim()&&(t.value=``,d.stop(),n(e),c.current?.focus())
}
;return A(`form`,{id:e.formId,class:`composer ${e.class??``}`,onSubmit:e=>{e.preventDefault(),m()
},children:[a,A(`textarea`,{ref:c,id:e.id,name:e.name??`text`,rows:1,disabled:e.disabled,dir:`auto`,"aria-label":e.label??C(`write.label`),placeholder:e.hint??C(`write.hint`),enterkeyhint:`send`,...e.list?{"aria-autocomplete":`list`,"aria-controls":e.list.id,"aria-activedescendant":e.list.row}:{},onInput:({currentTarget:e})=>{t.value=e.value,d.typed(e.value)
},onKeyDown:e=>{!i?.(e)&&st(e)&&(e.preventDefault(),m())
}}),o??A(j,{type:`submit`,primary:!0,iconLabel:C(`write.send`),icon:ne,class:`send`})]})}
function na(e){return e.type===`message`?Y(e):e.type===`notice`&&e.kind===`file`?e.name:null}
var ra={url:!0,custom:!0,file:!0,nick:!1,read:!1}
,ia=({kind:e})=>ra[e]??!0
;function Y({text:e,new_text:t}){return t?[...e].slice(t.start,t.end).join(``):e}
function aa({model:e,audience:t=`all`,low:n=!1,guard:r}){let{files:i}=e
,a=l(null)
,o=!!i?.limits.value?.allowed
,s=l(void 0)
,c=l(void 0)
;return c.current=e=>i?.add(e,t,r?.()),f(()=>void i?.loadLimits(),[i]),f(()=>{let e=a.current?.closest(`section`)
;if(i&&e&&o)return sa(e,e=>c.current?.(e))},[i,o]),!i||!o?null:A(N,{children:[A(`input`,{ref:a,type:`file`,hidden:!0,multiple:!0,accept:i.limits.value?.types.join(`,`),onClick:()=>s.current=r?.(),onChange:({currentTarget:e})=>{i.add(e.files??[],t,s.current),e.value=``
}}),A(j,{bare:!0,small:n,class:`attach`,iconLabel:C(`file.send`),icon:g,onClick:()=>a.current?.click()})]})}
var oa=e=>[...e?.files??[]]
;function sa(e,t){let n=new AbortController
,r=(t,r)=>e.addEventListener(t,r,{signal:n.signal})
,i=t=>e.classList.toggle(`drops`,t)
;return r(`paste`,e=>{let n=oa(e.clipboardData)
;n.length&&!e.clipboardData?.types.includes(`text/plain`)&&(e.preventDefault(),t(n))
}),r(`dragover`,e=>{e.dataTransfer?.types.includes(`Files`)&&(e.preventDefault(),i(!0))
}),r(`dragleave`,t=>{e.contains(t.relatedTarget)||i(!1)
}),r(`drop`,e=>{i(!1);
let n=oa(e.dataTransfer)
;n.length&&(e.preventDefault(),t(n))
}),()=>{i(!1),n.abort()
}}
var ca=[410,413,415,422]
;function la({model:e,explain:t}){let{files:n}=e
;return n?.uploads.value.length?A(`div`,{class:`pending files`,role:`group`,"aria-label":C(`file.pending`),children:n.uploads.value.map(n=>A(ua,{upload:n,model:e,explain:t},n.id))}):null}
function ua({upload:{id:e,file:r,sent:i,audience:a,error:o},model:s,explain:c=S}){let l=h(r.name)
,u=()=>s.files?.cancel(e)
;return A(`div`,{class:`message mine last ${o?`refused`:`sending`} ${a===`all`?``:`hushed`}`,children:[A(`div`,{class:`what file`,children:[A(L,{size:`large`}),A(`span`,{class:`cut grow`,dir:`auto`,children:r.name}),!o&&A(j,{bare:!0,small:!0,class:`drop`,iconLabel:C(`file.cancel`,{file:l}),icon:t,onClick:u}),!o&&A(`progress`,{max:r.size||1,value:i,"aria-label":C(`file.progress`,{file:l})})]}),o?A(`div`,{class:`why`,role:`alert`,children:[A(`p`,{children:c(o)}),!ca.includes(o.status??0)&&A(j,{onClick:()=>s.files?.retry(e),children:C(`file.again`)}),A(j,{bare:!0,onClick:u,children:C(`talk.throwAway`)})]}):A(`span`,{class:`at`,children:r.size>0&&C(`file.sent`,{sent:n(i),all:n(r.size)})})]})}
function da({model:e,onEdit:t,explain:n=S,describeWrite:r=()=>``,actions:i,id:a}){let o=e.outbox.value.filter(({frame:e,state:t})=>e.op===`send`||e.op===`note`||t===`refused`&&e.kind!==`read`)
;return A(`div`,{class:`pending`,id:a,role:`group`,"aria-label":C(`talk.pending`),children:o.map(a=>{let o=a.frame.text??r(a)
,s=a.state===`refused`
;return A(`div`,{class:`message mine last ${a.state}`,"data-id":a.frame.id,children:[A(`div`,{class:`what`,...s?{tabIndex:0}:{},children:A(`p`,{class:`text`,dir:`auto`,children:A(U,{text:a.frame.content?R(o,a.frame.content):o})})}),s?A(eo,{entry:a,reason:n(a.refusal??{},a),model:e,onEdit:t}):A(`span`,{class:`at state`,children:[A(ce,{size:`small`}),C(`talk.sending`)]}),i?.(a)]},a.frame.id)})})}
function eo({entry:e,reason:t,model:n,onEdit:r}){return A(`div`,{class:`why`,role:`alert`,children:[A(`p`,{children:t}),e.frame.text!==void 0&&A(j,{class:`take-back`,onClick:()=>r(n.withdraw(e),e),children:C(`talk.takeBack`)}),A(j,{bare:!0,class:`throw-away`,onClick:()=>n.withdraw(e),children:C(`talk.throwAway`)})]})}
function to({model:e}){return A(`div`,{class:`writing`,children:[...e.typists.value].map(([t,n])=>{let r=e.parties.value.get(t)
;return A(`div`,{class:`message theirs last`,children:[A(M,{name:r?.nick??``,highlighted:r?.role!==`customer`}),A(`div`,{class:`what`,children:[A(`span`,{class:`unseen`,children:C(`talk.typing`,{name:J(r)})}),n?A(`span`,{class:`preview`,dir:`auto`,children:n}):A(`span`,{class:`dots`,"aria-hidden":`true`,children:[A(`i`,{}),A(`i`,{}),A(`i`,{})]})]})]},t)})})}
function no({label:e,by:t,model:n}){return e?A(`p`,{class:`author`,children:e}):A(`span`,{class:`unseen`,children:[n.isMine(t)?C(`talk.you`):J(n.parties.value.get(t??0)),`: `]})}
var ro=/((?:^[^\t\n]*\t.*(?:\n|$)){2,})/m
;function io({text:e}){let t=e=>A(`tr`,{children:e.match(/[^\t]*\t|[^\t]+/g)?.map((e,t)=>A(`td`,{children:A(U,{text:e})},t))})
;return A(`div`,{class:`text`,dir:`auto`,children:e.split(ro).map((e,n)=>n%2==1&&/\S\t/.test(e)?A(`table`,{children:A(`tbody`,{children:e.match(/[^\n]*\n|[^\n]+/g)?.map(t)})},n):A(U,{text:e},n))})}
function ao({event:e,model:t,original:n,shown:r=e.text}){let i=n&&t.originals.value.get(e.seq)
,a=t.party(e.by)?.role
,o=e.by===void 0||a!==void 0&&a!==`customer`
,s=e.type===`message`&&e.email
,c=i?i.text:r||(s?`…`:``)
;return A(N,{children:[s&&!o?A(io,{text:c}):A(ir,{text:c,markdown:o}),i&&A(`p`,{class:`original`,children:n(i.until)})]})}
var oo=({at:e})=>A(`time`,{dateTime:e,title:P(e),children:F(e)})
;function so({row:e,model:t,customer:n,whisper:r,author:i,original:a}){let{event:o,mine:s,last:c}=e
;if(r!==null)return A(lo,{event:o,to:r,model:t,original:a});let l=t.parties.value.get(o.by??0)
,u=o.type===`message`?o.content:void 0
,d=o.type===`message`&&A(oi,{event:o,model:t,customer:n})
,f=!l||l.role===`bot`||l.role===`flow`
,p=s?`mine`:`theirs ${!l||l.role===`flow`?`system`:l.role}`
;return A(`div`,{class:`message ${p} ${c?`last`:``}`,"data-seq":o.seq,"data-id":o.id,children:[!s&&(c?A(M,{name:l?.nick??``,highlighted:!f,...f?{icon:ee}:{}}):A(`span`,{class:`face none`})),A(`div`,{class:`what`,children:[A(no,{label:i,by:o.by,model:t}),A(ao,{event:o,model:t,original:a,shown:u?R(o.text,u):Y(o)}),!n&&d]}),n&&d,A(`span`,{class:`at`,children:[s&&A(co,{seq:o.seq,model:t}),A(oo,{at:o.at})]})]})}
function co({seq:e,model:t}){let n=t.read.value>=e
;return A(N,{children:[A(n?i:a,{size:`small`}),A(`span`,{class:`mark`,children:C(n?`talk.read`:`talk.sent`)})]})}
function lo({event:e,to:t,...n}){return A(`div`,{class:`message whisper ${e.type}`,"data-seq":e.seq,"data-id":e.id,children:[A(x,{}),A(`div`,{class:`what`,children:[A(`b`,{children:t}),A(ao,{event:e,...n})]}),A(`span`,{class:`at`,children:A(oo,{at:e.at})})]})}
function uo({event:e,model:t}){let{url:n}=e
;return A(`p`,{class:`event`,"data-seq":e.seq,children:[C(`talk.shared`,{name:t.isMine(e.by)?C(`talk.you`):J(t.parties.value.get(e.by??0))}),` `,/^https?:\/\//i.test(n)?A(`a`,{href:n,target:`_blank`,rel:`noopener noreferrer nofollow`,dir:`auto`,children:n}):A(`span`,{dir:`auto`,children:n})]})}
var es=[`image/png`,`image/jpeg`,`image/gif`,`image/webp`]
;function ts({event:e,model:t,isGone:r,whisper:i,author:a,isStaff:o,children:s}){let{name:c,bytes:l,mime:u,seq:d,by:f,at:p}=e
,g=t.isMine(f)
,_=m(!1)
,y=()=>t.files?.link(d,!0).then(({url:e})=>{_.value=!1,location.assign(`${e}?download=1`)
},()=>_.value=!0)
,b=es.includes(u)&&!!t.files&&!_.value
;return A(`div`,{class:`message shared last ${i?`whisper`:g?`mine`:`theirs ${t.party(f)?.role??``}`}`,"data-seq":d,"data-id":e.id,children:[i&&A(x,{}),!i&&!g&&A(M,{name:t.party(f)?.nick??``,highlighted:!0}),A(`div`,{class:`what ${b&&!r?`picture`:`file`}`,children:[i?A(`b`,{children:i}):A(no,{label:a,by:f,model:t}),r?A(`p`,{class:`soft`,children:C(`file.gone`,{file:h(c)})}):b?A(ns,{seq:d,name:c,model:t,onError:()=>_.value=!0}):A(`button`,{type:`button`,class:`open`,onClick:y,disabled:!t.files,children:[A(L,{size:`large`}),A(`span`,{class:`cut`,dir:`auto`,children:c}),A(`span`,{class:`soft`,children:n(l)}),t.files&&A(v,{}),t.files&&A(`span`,{class:`unseen`,children:C(`file.save`)})]}),s,_.value&&!r&&A(`p`,{class:`trouble`,children:C(`file.trouble`)})]}),A(`span`,{class:`at`,children:[g&&!i&&!r&&A(co,{seq:d,model:t}),A(`time`,{dateTime:p,title:P(p),children:F(p)}),!r&&t.files?.through===``&&(g||o)&&A(rs,{seq:d,name:c,model:t})]})]})}
function ns({seq:e,name:t,model:n,onError:r}){let i=m(``)
,a=m(0)
,o=t=>n.files?.link(e,t).then(e=>i.value=e.url,r)
;f(()=>void o(!1),[e]);
let s=t=>{if(t.button>1)return;t.preventDefault();
let i=window.open(`about:blank`)
;i&&(i.opener=null),n.files?.link(e,!0).then(e=>i?i.location.replace(e.url):location.assign(`${e.url}?download=1`),()=>{i?.close(),r()
})
}
,c=()=>n.files?.link(e).then(e=>i.value=e.url,()=>{})
;return A(`a`,{href:i.value||void 0,target:`_blank`,rel:`noopener noreferrer`,onClick:s,onAuxClick:s,onPointerEnter:c,onFocus:c,"aria-label":C(`file.open`,{file:h(t)}),children:A(`img`,{src:i.value||void 0,alt:t,onLoad:()=>a.value=0,onError:()=>{i.value&&(a.value+=1,a.value>1?r():o(!0))
}})})}
function rs({seq:e,name:t,model:n}){let r=m(!1)
,i=()=>r.value=!1
;return A(N,{children:[A(j,{bare:!0,small:!0,iconLabel:C(`file.options`,{file:h(t)}),icon:de,"aria-expanded":r.value,onClick:()=>r.value=!r.value}),r.value&&A(j,{small:!0,class:`delete`,onClick:()=>n.files?.remove(e).catch(i),children:C(`file.sure`)})]})}
var X=b(Date.now())
;setInterval(()=>{new Date().getDate()!==new Date(X.value).getDate()&&(X.value=Date.now())
},3e4);
function is({at:e}){return A(`p`,{class:`day`,children:ae(e,X.value)})}
var Z=e=>`e${e.seq}`
;function as(e,{model:t,describe:n,unread:r}){let i=[]
,a=new Set(e.flatMap(e=>e.type===`file_gone`?[e.of]:[]))
,o
;for(let s
 of e){let e=os(s,t,n,a)
;e&&(o&&O(o.at,s.at)===0||i.push({kind:`day`,key:`d${s.seq}`,at:s.at}),r!==void 0&&s.seq>=r&&(o?.seq??0)<r&&i.push({kind:`new`,key:`new`}),ss(i.at(-1),e),i.push(e),o=s)
}return i}
function os(e,t,n,r){if(e.type===`message`||e.type===`note`)return{kind:`message`,key:Z(e),event:e,mine:t.isMine(e.by),last:!0};if(e.type===`notice`&&e.kind===`url`)return{kind:`link`,key:Z(e),event:e};if(e.type===`notice`&&e.kind===`file`&&e.here)return{kind:`file`,key:Z(e),event:e,isGone:r.has(e.seq)};let i=n(e)
;return i===null?null:{kind:`line`,key:Z(e),event:e,text:i}}
function ss(e,t){if(e?.kind!==`message`||t.kind!==`message`)return;let n=e.event.by===t.event.by&&e.event.audience===t.event.audience
,r=Date.parse(t.event.at)-Date.parse(e.event.at)<6e4
;n&&r&&(e.last=!1)
}
var Q=120
,cs=80
;function ls({model:e,events:t=e.events,Row:n=us,fold:r=e=>e,describe:i=ci,whisper:a,author:o,original:s,customer:c,unread:u,pinned:p=0,id:h,children:g}){let _=l(null)
,v=l(!0)
,y=l(0)
,b=l(0)
,x=m(Q)
,S=I(()=>d(()=>(e.parties.value,r(as(t.value,{model:e,describe:t=>i(t,e),unread:u})))),[e,t,i,u])
,ee=I(()=>d(()=>e.outbox.value.findLast(({frame:e})=>e.op===`send`)?.n),[e]).value
,T=S.value.slice(-x.value-p)
,E=T.length<S.value.length
,D=()=>{let{current:e}=_
;e&&v.current&&!p&&(e.scrollTop=e.scrollHeight)
}
,O=()=>{let{current:e}=_
;e&&E&&(b.current=e.scrollHeight-e.scrollTop,x.value+=Q)
}
;return w(()=>{_.current&&b.current&&(_.current.scrollTop=_.current.scrollHeight-b.current),b.current=0
},[x.value]),w(()=>{ee&&(v.current=!0)
},[ee]),w(D),w(()=>void nr(),[]),f(()=>{let{current:e}=_
;if(!e)return;let t=new ResizeObserver(D)
;t.observe(e);
for(let n
 of e.children)t.observe(n);
return()=>t.disconnect()},[p]),A(`section`,{class:`roll`,ref:_,onScroll:()=>{let{current:e}=_
;if(!e)return;let t=e.scrollTop<y.current
;y.current=e.scrollTop;
let n=e.scrollHeight-e.scrollTop-e.clientHeight<cs
;v.current=n||v.current&&!t,e.scrollTop<cs?O():v.current&&x.value>Q&&(x.value=Q)
},tabIndex:0,role:`group`,"aria-label":C(`talk.messages`),children:A(`div`,{class:o?`flow authored`:`flow`,children:[E&&A(`button`,{type:`button`,class:`button bare earlier`,onClick:O,children:C(`talk.earlier`)}),A(`div`,{class:`log`,id:h,role:`log`,"aria-label":C(`talk.messages`),"aria-relevant":`additions`,children:T.map(t=>A(n,{row:t,model:e,whisper:a,author:o,original:s,customer:c},t.key))}),g]})})}
function us({row:e,model:t,whisper:n,author:r,original:i,customer:a}){switch(e.kind){case`day`:return A(is,{at:e.at});case`new`:return A(`p`,{class:`fresh`,children:C(`talk.new`)});case`line`:return A(`p`,{class:`event ${e.event.type}`,"data-seq":e.event.seq,children:e.text});case`link`:return A(uo,{event:e.event,model:t});case`file`:return A(ts,{event:e.event,isGone:e.isGone,model:t,isStaff:!!n,author:r?.(e.event,t),whisper:n?.(e,t)??null});case`message`:return A(so,{row:e,model:t,customer:a,whisper:n?.(e,t)??null,author:r?.(e.event,t),original:i})}}
var ds=(e,t)=>{switch(e.type){case`queued`:return k(`event.queued`,{queue:e.queue});case`offered`:return k(`event.offered`,{agent:e.agent});case`assigned`:return k(`event.assigned`,{agent:e.agent});case`concluded`:return k(`event.concluded`,{agent:e.agent});case`transferred`:return k(`event.transferred`,{to:Object.values(e.to).join()});case`disposition`:return k(`event.disposition`,{code:e.code});case`data`:return k(`event.data`,{data:tc(e.set)});case`idle_alert`:return k(`event.idle`);case`stopped`:return k(`event.stopped`);default:return e.type,ci(e,t)}}
;function ec(e){let t=le(e.replace(/^(customer|system)\./,``).replace(/[.-]/g,` `))
;return e.startsWith(`customer.`)?k(`event.customerData`,{name:h(t)}):t}
var tc=(e={})=>Object.entries(e).map(([e,t])=>`${ec(e)} = ${h(String(t))}`).join(`, `)
,nc=e=>k(`talk.original`,{time:F(e)})
;function rc(e,t){let n=t.party(e.by)
,r=e.by_staff??e.by_integration
,i=!n&&r?h(e.by_staff?D(r):r):J(n)
;return e.type===`note`?n||r?k(`event.toColleagues`,{name:i}):k(`event.note`):typeof e.audience==`object`?k(`event.toOne`,{name:i,only:J(t.party(e.audience.only))}):e.audience===`staff`?k(`event.toColleagues`,{name:i}):e.audience===`supervisors`?k(`event.toSupervisors`,{name:i}):null}
function ic(e,t){switch(e.type){case`identified`:return dc(e,t);case`consult_requested`:{let n=sc(e,t)
,r=k(`event.invited.${e.mode}`,{from:n,to:oc(e.target)})
;return e.note?`${r}: ${h(e.note)}`:r}case`consult_offered`:case`consult_offer_ended`:return null;case`consult_accepted`:return cc(e,t)?.mode===`consult`?k(`event.consultBegan`,{name:D(e.agent)}):null;case`consult_ended`:return tl(e,t);case`parked`:{let t=k(e.on_due===`close`?`event.parkedToClose`:`event.parked`,{due:ie(e.due)})
;return e.workbin&&!e.workbin.startsWith(`agent:`)?`${t} (${p(e.workbin)})`:t}case`unparked`:return e.why===`pull`?null:k(e.why===`message`||e.why===`due`?`event.unparked.${e.why}`:`event.unparked`);case`inbox_changed`:return e.why!==`entered`&&e.why!==`assigned`?null:e.assignee?k(`event.assigned`,{agent:D(e.assignee)}):k(`event.inInbox`);case`seen`:return null;case`tags_changed`:{let t=[...e.added.map(e=>`+${u(e)}`),...e.removed.map(e=>`−${u(e)}`)]
;return k(e.of===`contact`?`event.contactTags`:`event.tags`,{changes:t.join(`, `)})}case`reply_deadline_missed`:return k(e.kind===`next_reply`?`event.missedNextReply`:`event.missedFirstReply`);case`follow_up_resolved`:return e.replied_in?k(`event.followedUp`):k(`event.followUpDismissed`,{name:sc(e,t)});default:return e.type,ac(e,t)}}
function ac(e,t){if(e.type===`assigned`&&e.via)return k(e.via===`warm`?`event.warmTransfer`:`event.taken`,{name:D(e.agent)});if(e.type===`concluded`&&(e.why===`parked`||e.why===`transferred`&&lc(e,t))||e.type===`joined`&&uc(e.party,t)||e.type===`left`&&uc(t.party(e.party),t))return null}
var oc=t=>h(`agent`in t?D(t.agent):e(t.queue))
;function sc({by:e,by_staff:t,by_integration:n},r){return h(r.party(e)?.nick||(t?D(t):n)||k(`role.system`))}
function $(e,t,n){return e.events.peek().findLast(e=>e.type===t&&n(e))}
var cc=({consult:e},t)=>$(t,`consult_requested`,({seq:t})=>t===e)
,lc=({seq:e},t)=>$(t,`assigned`,t=>t.seq===e+1)?.via!==void 0
,uc=(e,t)=>e?.audience===`staff`&&$(t,`consult_accepted`,({agent:t})=>t===e.agent)!==void 0
;function dc(e,t){let n=$(t,`identified`,({seq:t})=>t<e.seq)
;return n?n.contact_id===e.contact_id?null:k(`event.relinked`):k(e.verified?`event.identifiedVerified`:`event.identified`)}
var el={declined:`event.invitationDeclined`,timed_out:`event.invitationTimedOut`,unavailable:`event.invitationUnavailable`}
;function tl(e,t){let n=cc(e,t)
;if(!n||e.why===`assigned`||e.why===`replaced`)return null;let r=$(t,`consult_accepted`,({consult:t})=>t===e.consult)
;return r?n.mode===`consult`?k(`event.consultEnded`,{name:D(r.agent)}):null:k(el[e.why]??`event.invitationCancelled`,{name:oc(n.target)})}
var nl=({events:e})=>e.peek().find(e=>e.type===`created`)?.service??``
;function rl(t,n){switch(t.type){case`queued`:return{...t,queue:e(t.queue)};case`offered`:case`assigned`:case`concluded`:return{...t,agent:D(t.agent)};case`transferred`:{let{to:r}=t
;return`step`in r?{...t,to:{step:s(r.step,nl(n))}}:{...t,to:`agent`in r?{agent:D(r.agent)}:{queue:e(r.queue)}}}case`disposition`:return{...t,code:se(t.code)};default:return t}}
var il=[`offered`,`assigned`]
,al=(e,t)=>{let n=ic(e,t)
;return n===void 0?e.type===`data`&&e.set?.[`system.deferred`]?oe(e.set):e.type===`data`&&e.set?.[`system.knowledge`]||il.includes(e.type)?null:ds(rl(e,t),t):n}
;function ol({by:e,by_staff:t,by_integration:n},r){let i=r.parties.value.get(e??0)
,a=i?.role??(t?`agent`:n?`integration`:`flow`)
,o=i?.nick||(t?D(t):n)
;return[a!==`flow`&&(a!==`customer`||_(o))&&o&&h(o),k(`role.${a}`)].filter(Boolean).join(` · `)}
async function sl(e,t=``){return(await nt(`GET /v1/records/{session}/transcript`,{path:{session:e},query:{through:t},timeoutMs:6e4})).events}
var cl=(e,t)=>new y({session:e,store:new ue(`sessionStorage`,`holdfast.past.`),isMe:e=>e.agent===c.peek()?.agent,token:()=>c.peek()?.token??``,transmit:()=>{},reconnect:()=>{},...t})
;async function ll(e,t=``){let n=await sl(e,t)
,r=cl(e,{through:t})
;for(let e
 of n)r.receive({event:e});
return r.flush(),r}
var ul=12
;function dl({label:e,addLabel:n,tags:i,available:a,onChange:s,id:c}){let l=m(``)
,d=a.filter(e=>!i.includes(e)).map(e=>({value:e,label:u(e)}))
,f=s&&d.length>0
;if(i.length===0&&!f)return null;let p=r(d,l.value).slice(0,ul)
,h=(e,t)=>{e&&(t.closest(`[popover]`)?.hidePopover(),l.value=``,s?.({add:[e]}))
}
;return A(`div`,{class:`tags`,role:`group`,"aria-label":e,children:[i.map(e=>A(`span`,{class:`chip`,children:[u(e),s&&A(`button`,{type:`button`,"aria-label":k(`tags.remove`,{tag:u(e)}),onClick:()=>s({remove:[e]}),children:A(t,{size:`small`})})]},e)),f&&A(o,{...c?{id:c}:{},label:n,icon:et,worded:!0,children:[A(`input`,{class:`field`,"aria-label":k(`tags.find`),placeholder:k(`tags.find`),value:l.value,onInput:({currentTarget:e})=>l.value=e.value,onKeyDown:e=>{e.key!==`Enter`||e.isComposing||(e.preventDefault(),h(r(d,e.currentTarget.value)[0]?.value,e.currentTarget))
}}),p.map(({value:e,label:t})=>A(j,{bare:!0,small:!0,onClick:({currentTarget:t})=>h(e,t),children:t},e)),p.length===0&&A(`p`,{class:`soft`,children:k(`choose.none`)})]})]})}
export{R as A,q as C,nr as D,or as E,ar as O,J as S,ir as T,aa as _,ol as a,ia as b,ec as c,ls as d,us as f,la as g,da as h,cl as i,at as j,st as k,nc as l,to as m,sl as n,al as o,ts as p,ll as r,oc as s,dl as t,rc as u,na as v,U as w,ta as x,Y as y};
import{$n as e,Ct as t,Fn as n,Gt as r,Ir as i,Kn as a,Lr as o,Mr as s,Q as c,S as l,Sr as u,X as d,Y as f,Z as p,_r as m,b as h,cr as g,er as _,gr as v,hn as y,kn as b,kr as x,l as S,ln as C,lr as w,lt as T,tt as E,un as D,ut as O,y as k}from"./shared.js";import{A,O as j}from"./talk.js";var M=m({title:`Articles`,intro:`Write or import your help articles. Then an admin can switch on the answer bot and agent assist for a service, under Automation.`,choose:`Select an article, or write a new one.`,find:`Find by title`,new:`New article`,back:`Back to the list`,count:{one:`{count} article`,other:`{count} articles`},narrow:`Search to see the other articles.`,more:`and {count} more`,"search.keywords":`Search by keywords`,"search.hybrid":`Search by keywords and meaning`,"search.indexing":`New text is found by keywords until its embeddings are ready`,"search.failing":`The embedding model fails, so search falls back to keywords: {error}`,"search.rejected":`The embedding model rejected a passage of this article.`,id:`ID: {id}`,"field.title":`Title`,"field.text":`Text`,"field.language":`Language`,"field.url":`Public link`,"field.units":`Units`,"field.questions":`Example questions`,"field.internal":`Internal`,optional:`optional`,preview:`Preview`,"questions.hint":`one per line, as customers would ask`,"language.hint":`such as en; empty for all customers`,"units.hint":`none means all`,"internal.long":`Internal: only staff see it, and the bot never uses it`,personal:`Leave out personal data: earlier versions are kept, and erasure does not cover them.`,foreign:`This article is shared with other units. Only an admin can change it.`,conflict:`Someone else has changed or deleted this article. Save again to replace their version, or discard your changes to see it.`,save:`Save`,saved:`Saved. It can be found now.`,discard:`Discard changes`,delete:`Delete`,"delete.sure":`Delete for everyone`,import:`Import`,"import.title":`Import articles`,"import.formats":`Markdown, web pages, spreadsheets with the columns Title and Text, and Zendesk or Intercom exports. You see the changes before they apply.`,"import.files":`Choose files`,"import.folder":`Choose a folder`,"import.chosen":{one:`{count} file`,other:`{count} files`},"import.base":`Address of your help pages`,"import.base.hint":`optional; completes relative links`,"import.overwrite":`Overwrite Internal, units and example questions, even if the files do not set them`,"import.kept":`These stay internal, although their files do not say so`,public:`Public`,masked:`Customers will see a part of the text masked, such as an IBAN. An admin can add an exception to the masks.`,"import.prune":`Remove all articles that are not in these files`,"import.pruneUnits":`Remove all articles of the chosen units that are not in these files`,"import.check":`Show changes`,"import.tooLarge":`The files are larger than 24 MiB in total. Import them in parts. Nothing was changed.`,"import.unreadable":`{name} cannot be read. Nothing was changed.`,working:`Working…`,apply:{one:`Apply {count} change`,other:`Apply {count} changes`},applied:{one:`{count} change is active as version {version}.`,other:`{count} changes are active as version {version}.`},added:`{count} to add`,changed:`{count} to change`,removed:`{count} to remove`,skipped:`{count} skipped`,warning:`Warning: {message}.`,warnings:{one:`{count} warning`,other:`{count} warnings`},same:`There is nothing to change.`,version:`Version {version}`,versions:`Versions`,"versions.none":`There are no versions yet.`,"versions.active":`Active`,"versions.compare":`Compare`,"versions.restore":`Restore version {version}`,"versions.older":`Older`,"versions.newest":`Newest`},{de:()=>v(()=>import(`./articles-de.js`),[],import.meta.url)})
,N=3e5
,P=e=>e.field&&e.detail?_(E(e.detail)):c(e)
,F=e=>k({article:``,view:``,...e},{step:!0})
,I=e=>({"If-Match":String(e)})
,L=()=>b(`GET /v1/knowledge/articles`,{timeoutMs:N})
,R=(e,t)=>b(`GET /v1/knowledge/articles/{article}`,{path:{article:e},query:t?{version:t}:{}})
;function z(e,t){let n=[...e.toLowerCase()].slice(0,30).join(``).match(/[\p{L}\p{N}]+/gu)?.join(`-`)??`article`
,r=n
;for(let e=2
;t.includes(r);e+=1)r=`${n}-${e}`;
return r}
var B=500
,V=[`title`,`text`,`language`,`url`,`units`,`questions`,`internal`]
,H=[`removed`,`changed`,`added`]
;function U({title:e,children:n}){return C(`div`,{class:`row`,children:[C(`h2`,{class:`grow cut`,dir:`auto`,children:e}),n,C(T,{bare:!0,icon:t,iconLabel:M(`back`),onClick:()=>F({})})]})}
var W=({text:e})=>e?C(`p`,{class:`refusal`,role:`alert`,children:e}):null
;function G({label:e,checked:t,onChange:n}){return C(`label`,{class:`row`,children:[C(`input`,{type:`checkbox`,checked:t,onChange:({currentTarget:e})=>n(e.checked)}),e]})}
var K=({units:e,may_share:t})=>t&&e.length>1?[]:e
;function q({list:t,units:n,onChange:r}){let i=[...new Set([...t.units,...n])]
;return i.length<2?null:C(`fieldset`,{children:[C(`legend`,{children:[C(`b`,{children:M(`field.units`)}),` `,t.may_share&&C(`span`,{class:`soft`,children:M(`units.hint`)})]}),C(`div`,{class:`row wraps`,children:i.map(t=>C(G,{label:e(t,y.value?.units.find(e=>e.unit===t)?.title),checked:n.includes(t),onChange:e=>r(e?[...n,t]:n.filter(e=>e!==t))},t))})]})}
function J({title:e,rows:t,open:n}){return t.length===0?null:C(`details`,{class:`article-changes`,open:n,children:[C(`summary`,{children:e}),C(`ul`,{children:[t.slice(0,B).map(([e,t],n)=>C(`li`,{children:[C(`bdi`,{children:e}),` `,C(`span`,{class:`soft`,children:t})]},n)),t.length>B&&C(`li`,{class:`soft`,children:M(`more`,{count:t.length-B})})]})]})}
function Y({result:{changes:e,skipped:t,kept_internal:n,warnings:r=[]}}){let i=e=>V.filter(t=>e.includes(t)).map(e=>M(`field.${e}`))
;return C(o,{children:[C(J,{title:M(`skipped`,{count:t.length}),rows:t.map(({source:e,cause:t})=>[e,_(E(t))]),open:t.some(({error:e})=>e)}),C(J,{title:M(`warnings`,{count:r.length}),rows:r.map(({source:e,message:t})=>[e,_(E(t))]),open:!0}),C(J,{title:M(`import.kept`),rows:n.map(e=>[e,``]),open:!0}),C(J,{title:M(`masked`),rows:e.filter(({masked:e})=>e).map(({title:e})=>[e,``]),open:!0}),H.map(t=>{let n=e.filter(({change:e})=>e===t)
,r=n.map(({title:e,fields:t,internal:n})=>[e,[M(n?`field.internal`:`public`),i(t).join(`, `)].filter(Boolean).join(` · `)])
;return C(J,{title:M(t,{count:n.length}),rows:r,open:n.length<=20},t)}),e.length===0&&C(`p`,{children:M(`same`)})]})}
function ee(e){let{id:t,list:n,reload:r}=e
,i=p(async()=>t?R(t):null,t,n.version)
,[a,o]=[i.data.value,i.problem.value]
;return t&&!a?C(W,{text:o?f(o,P):``}):C(te,{...e,stored:a,reload:()=>r().then(()=>i.load())})}
function te({id:e,list:t,reload:r,saved:o,stored:s}){let c=x(()=>new a(`sessionStorage`,`holdfast.articles.${n.peek()?.agent}.`),[])
,l=u(c.get(e)??null)
,{content:f,from:p}=l.value??{content:s??{title:``,text:``,units:K(t)},from:s}
,{busy:m,error:h,run:g}=d(P)
,v=u(!1)
,y=t.articles.find(t=>t.id===e)?.editable===!1
,w=t=>{[l.value,o.value]=[t,null],c.set(e,t)
}
,D=e=>w({from:p,content:{...f,...e}})
;i(()=>{let e=S()
;e&&!y&&D({questions:[...new Set([...f.questions??[],e])]})
},[]);
let O=async t=>{let{version:n,articles:i}=await L()
,a=i.map(e=>e.id)
,s=a.includes(e)?await R(e,n):null
;if(JSON.stringify(s)!==JSON.stringify(p))return w({content:f,from:s}),h.value=M(`conflict`),r();let c=e||z(f.title,a)
,l={path:{article:c},header:I(n),timeoutMs:N}
,{changes:u,warnings:d=[]}=t?await b(`PUT /v1/knowledge/articles/{article}`,{...l,body:t}):await b(`DELETE /v1/knowledge/articles/{article}`,l)
;await r(),w(null);
let m=d.map(({message:e})=>M(`warning`,{message:_(E(e))}))
;u.some(({masked:e})=>e)&&m.push(M(`masked`)),o.value={id:c,notes:m},t&&e||F(t?{article:c}:{})
}
,k=()=>{v.value&&g(()=>O(null)),v.value=!v.value
}
;return C(`form`,{class:`article-form`,"aria-busy":m.value,onSubmit:e=>{e.preventDefault(),g(()=>O(f))
},children:[C(U,{title:s?.title??M(`new`),children:e&&C(`span`,{class:`soft small-text cut`,children:M(`id`,{id:e})})}),C(`fieldset`,{disabled:y||m.value,children:C(ne,{list:t,content:f,onChange:D})}),C(`p`,{class:`soft`,children:M(y?`foreign`:`personal`)}),C(W,{text:h.value}),C(`div`,{class:`row wraps`,hidden:y,children:[C(T,{primary:!0,type:`submit`,children:M(`save`)}),l.value&&C(T,{bare:!0,onClick:()=>w(null),children:M(`discard`)}),C(`span`,{class:`grow soft`,role:`status`,children:o.value?.id===e&&[M(`saved`),...o.value.notes].join(` `)}),e&&C(T,{bare:!v.value,onClick:k,children:M(v.value?`delete.sure`:`delete`)})]})]})}
function ne({list:e,content:t,onChange:n}){let r=e=>({label:M(`field.${e}`),value:t[e]??``,onInput:({currentTarget:t})=>n({[e]:t.value})})
;return C(o,{children:[C(O,{...r(`title`),required:!0,maxLength:300}),C(`div`,{class:`pair`,children:[C(O,{...r(`text`),hint:`Markdown`,required:!0,lines:10}),C(`section`,{class:`labelled article-preview`,"aria-label":M(`preview`),children:[C(`span`,{class:`label`,children:M(`preview`)}),C(j,{text:t.text,markdown:!0})]})]}),C(O,{label:M(`field.questions`),hint:M(`questions.hint`),lines:3,value:t.questions?.join(`
`)??``,onInput:({currentTarget:e})=>n({questions:e.value.split(`
`)})}),C(`div`,{class:`pair`,children:[C(O,{...r(`url`),hint:M(`optional`),type:`url`}),C(O,{...r(`language`),hint:M(`language.hint`)})]}),C(q,{list:e,units:t.units??[],onChange:e=>n({units:e})}),C(G,{label:M(`internal.long`),checked:t.internal===!0,onChange:e=>n({internal:e})})]})}
var re=24<<20
,X=/\.(md|markdown|mdx|txt|x?html?|[ct]sv|xlsx?|ods|(nd)?jsonl?)$/i
,Z=e=>e.webkitRelativePath.replace(/^[^/]*\//,``)||e.name
;function ie(e){return new Promise((t,n)=>{let r=new FileReader
;r.onload=()=>t({name:Z(e),content:String(r.result).split(`base64,`)[1]??``}),r.onerror=()=>n(M(`import.unreadable`,{name:Z(e)})),r.readAsDataURL(X.test(e.name)?e:new Blob)
})}
function ae({list:e,reload:t}){let n=u({files:[],units:K(e)})
,r=u(null)
,i=u(``)
,{busy:a,error:o,run:s}=d(P)
,{files:c,prune:l,overwrite:f,units:p=[],base_url:m}=n.value
,h=e=>{[n.value,r.value,i.value]=[{...n.value,...e},null,``]
}
,g=async()=>{r.value=await b(`POST /v1/knowledge/import`,{query:{dry_run:!0},body:n.value,timeoutMs:N})
}
,_=async e=>{let t=e.filter(e=>!/(^|\/)\./.test(Z(e)))
;h({files:[]}),t.reduce((e,t)=>e+(X.test(t.name)?t.size:0),0)>re?o.value=M(`import.tooLarge`):(h({files:await Promise.all(t.map(ie)),folder:e[0]?.webkitRelativePath.split(`/`)[0]??``}),await g())
}
,v=async({version:e})=>{r.value=null;
let a=await b(`POST /v1/knowledge/import`,{header:I(e),body:n.value,timeoutMs:N})
;h({files:[]}),await t(),i.value=M(`applied`,{count:a.changes.length,version:a.version})
}
,y=r.value
;return C(`form`,{"aria-busy":a.value,onSubmit:e=>{e.preventDefault(),s(()=>y?v(y):g())
},children:[C(U,{title:M(`import.title`)}),C(`p`,{class:`soft`,children:[M(`import.formats`),` `,M(`personal`)]}),C(`fieldset`,{disabled:a.value,children:[C(`div`,{class:`row wraps`,children:[C(Q,{label:M(`import.files`),onChoose:e=>void s(()=>_(e))}),C(Q,{label:M(`import.folder`),onChoose:e=>void s(()=>_(e)),isFolder:!0}),c.length>0&&C(`span`,{class:`soft`,children:M(`import.chosen`,{count:c.length})})]}),C(O,{label:M(`import.base`),hint:M(`import.base.hint`),type:`url`,value:m??``,onInput:({currentTarget:e})=>h({base_url:e.value})}),C(q,{list:e,units:p,onChange:e=>h({units:e})}),C(G,{label:M(`import.overwrite`),checked:f===!0,onChange:e=>h({overwrite:e})}),C(G,{label:M(p.length>0&&p.length<e.units.length?`import.pruneUnits`:`import.prune`),checked:l===!0,onChange:e=>h({prune:e})})]}),C(W,{text:o.value}),y&&C(Y,{result:y}),C(`div`,{class:`row`,children:[c.length>0&&y?.changes.length!==0&&C(T,{primary:!0,type:`submit`,children:y?M(`apply`,{count:y.changes.length}):M(`import.check`)}),C(`span`,{role:`status`,children:a.value?M(`working`):i.value})]})]})}
function Q({label:e,isFolder:t,onChoose:n}){let r=s(null)
;return C(o,{children:[C(T,{onClick:()=>r.current?.click(),children:e}),C(`input`,{ref:r,type:`file`,hidden:!0,multiple:!0,...t&&{webkitdirectory:!0},onChange:({currentTarget:e})=>{n([...e.files??[]]),e.value=``
}})]})}
function oe({list:e,reload:t}){let n=u(0)
,r={before:n.value||e.version+1}
,{data:i}=p(()=>b(`GET /v1/knowledge/versions`,{query:r}),String(r.before))
,a=u(null)
,{busy:o,error:s,run:c}=d(P)
,l=async e=>{let t=await b(`POST /v1/knowledge/restore`,{query:{dry_run:!0},body:{version:e},timeoutMs:N})
;a.value={version:e,result:t}
}
,f=async(e,r)=>{await b(`POST /v1/knowledge/restore`,{header:I(r),body:{version:e},timeoutMs:N}),[a.value,n.value]=[null,0],await t()
}
,[m,h]=[a.value,i.value?.versions.at(-1)?.version??0]
;return C(`form`,{"aria-busy":o.value,children:[C(U,{title:M(`versions`)}),C(W,{text:s.value}),e.version===0&&C(`p`,{class:`soft`,children:M(`versions.none`)}),C(`ul`,{class:`article-versions`,children:i.value?.versions.map(({version:t,at:n,author:r})=>C(`li`,{children:[C(`div`,{class:`row`,children:[C(`b`,{children:M(`version`,{version:t})}),C(`span`,{class:`grow soft`,children:[g(n),` · `,D(r.replace(/^\w+:/,``))]}),t===e.version?C(`span`,{class:`chip`,children:M(`versions.active`)}):C(T,{small:!0,onClick:()=>void c(()=>l(t)),children:M(`versions.compare`)})]}),m?.version===t&&C(Y,{result:m.result}),m?.version===t&&m.result.changes.length>0&&C(`div`,{children:C(T,{primary:!0,onClick:()=>void c(()=>f(t,m.result.version)),children:M(`versions.restore`,{version:t})})})]},t))}),C(`div`,{class:`row`,children:[n.value>0&&C(T,{onClick:()=>n.value=0,children:M(`versions.newest`)}),h>1&&C(T,{onClick:()=>n.value=h,children:M(`versions.older`)})]})]})}
var $=200
,se=5e3
;function ce({tabs:e}){let t=p(L,``)
,{article:n=``,view:r}=h.value
,[a,o]=[t.data.value,t.problem.value]
,s=u(null)
,c=()=>t.load()
;return i(()=>void A(),[]),i(()=>{let e=a?.search===`indexing`||a?.search===`failing`?setTimeout(c,se):void 0
;return()=>clearTimeout(e)},[a]),C(`main`,{class:`library articles ${n||r?`edits`:``}`,children:[C(`h1`,{class:`unseen`,children:M(`title`)}),C(`div`,{class:`entries`,children:[e,a&&C(le,{list:a,open:n}),o&&C(`p`,{class:`empty`,role:`alert`,children:f(o)})]}),C(`div`,{class:`leaf`,children:[a&&r===`import`&&C(ae,{list:a,reload:c}),a&&r===`versions`&&C(oe,{list:a,reload:c}),a&&(n||r===`new`)&&C(ee,{id:n,list:a,reload:c,saved:s},n),a&&!n&&!r&&C(`p`,{class:`empty`,children:M(a.articles.length?`choose`:`intro`)})]})]})}
function le({list:e,open:t}){let n=u(``)
,i=l(n.value)
,a=e.articles.filter(({id:e,title:t})=>l(`${t} ${e}`).includes(i)).sort((e,t)=>Number(t.embedding_failed)-Number(e.embedding_failed)||e.title.localeCompare(t.title))
;return C(o,{children:[C(`div`,{class:`row`,children:[C(`input`,{type:`search`,class:`field`,"aria-label":M(`find`),placeholder:M(`find`),onInput:({currentTarget:e})=>n.value=e.value}),C(T,{icon:r,onClick:()=>F({view:`new`}),children:M(`new`)})]}),C(`div`,{class:`row article-tools`,children:[C(`span`,{class:`grow soft small-text`,role:`status`,children:[M(`count`,{count:a.length}),` · `,M(`search.${e.search}`,{error:e.search_error??``})]}),C(T,{small:!0,onClick:()=>F({view:`import`}),children:M(`import`)}),C(T,{small:!0,onClick:()=>F({view:`versions`}),children:M(`versions`)})]}),C(`ul`,{children:[a.slice(0,$).map(({id:e,title:n,language:r,internal:i,embedding_failed:a})=>C(`li`,{children:C(`button`,{type:`button`,"aria-current":t===e||void 0,onClick:()=>F({article:e}),children:[C(`span`,{class:`row`,children:[C(`span`,{class:`cut grow`,dir:`auto`,children:n}),r&&C(`span`,{class:`soft small-text`,children:w(r)}),i&&C(`span`,{class:`small-text article-internal`,children:M(`field.internal`)})]}),a&&C(`span`,{class:`soft small-text`,children:M(`search.rejected`)})]})},e)),a.length>$&&C(`li`,{class:`empty`,children:M(`narrow`)})]})]})}
export{ce as Articles};
"""Downloads SmolLM2-Instruct and writes it as a GGUF file. Arguments: the file, and a size other than 135M."""

import json
import sys
from pathlib import Path

import gguf
import numpy as np
from huggingface_hub import snapshot_download

FILES = ["config.json", "tokenizer.json", "model.safetensors"]
size = sys.argv[2] if sys.argv[2:] else "135M"
folder = Path(snapshot_download(f"HuggingFaceTB/SmolLM2-{size}-Instruct", allow_patterns=FILES))
config, tokenizer = (json.loads((folder / name).read_bytes()) for name in FILES[:2])

writer = gguf.GGUFWriter(sys.argv[1], "llama")
writer.add_context_length(config["max_position_embeddings"])
writer.add_embedding_length(config["hidden_size"])
writer.add_feed_forward_length(config["intermediate_size"])
writer.add_block_count(config["num_hidden_layers"])
writer.add_head_count(config["num_attention_heads"])
writer.add_head_count_kv(config["num_key_value_heads"])
writer.add_layer_norm_rms_eps(config["rms_norm_eps"])
writer.add_rope_freq_base(config["rope_theta"])

vocabulary = tokenizer["model"]["vocab"]
tokens = sorted(vocabulary, key=vocabulary.get)
special = {token["content"] for token in tokenizer["added_tokens"]}
writer.add_tokenizer_model("gpt2")
writer.add_tokenizer_pre("smollm")
writer.add_token_list(tokens)
writer.add_token_types([gguf.TokenType.CONTROL if t in special else gguf.TokenType.NORMAL for t in tokens])
writer.add_token_merges([m if isinstance(m, str) else " ".join(m) for m in tokenizer["model"]["merges"]])
writer.add_bos_token_id(config["bos_token_id"])
writer.add_eos_token_id(config["eos_token_id"])
writer.add_add_bos_token(False)

# NumPy has no bfloat16, so the file is read directly: a bfloat16 is the upper half of a float32.
raw = (folder / FILES[2]).read_bytes()
data_start = 8 + int.from_bytes(raw[:8], "little")
index = json.loads(raw[8:data_start])
index.pop("__metadata__", None)
names = gguf.get_tensor_name_map(gguf.MODEL_ARCH.LLAMA, config["num_hidden_layers"])
head_size = config["hidden_size"] // config["num_attention_heads"]
for name, entry in index.items():
    assert entry["dtype"] == "BF16", entry
    start, end = (data_start + offset for offset in entry["data_offsets"])
    tensor = (np.frombuffer(raw[start:end], np.uint16).astype(np.uint32) << 16).view(np.float32)
    tensor = tensor.reshape(entry["shape"])
    if "q_proj" in name or "k_proj" in name:
        # llama.cpp interleaves the two halves of each head for rotary embeddings.
        tensor = tensor.reshape(-1, 2, head_size // 2, tensor.shape[1]).swapaxes(1, 2).reshape(tensor.shape)
    tensor = tensor.astype(np.float16) if tensor.ndim == 2 else tensor
    writer.add_tensor(names.get_name(name, try_suffixes=(".weight",)), tensor)

writer.write_header_to_file()
writer.write_kv_data_to_file()
writer.write_tensors_to_file()
writer.close()
